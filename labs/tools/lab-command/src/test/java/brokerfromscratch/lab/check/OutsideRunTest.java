package brokerfromscratch.lab.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.lab.WrongUse;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The command of a broker in another language")
class OutsideRunTest {
    @Test
    @DisplayName("is cut into words at blanks outside of quotes, and nothing in it is for a shell")
    void words() {
        assertThat(OutsideRun.complete().of(" python3  \"my broker.py\" 'C:\\a b' $HOME ; *").command())
            .containsExactly("python3", "my broker.py", "C:\\a b", "$HOME", ";", "*");
    }

    @Test
    @DisplayName("is refused if it is empty")
    void empty() {
        assertThatThrownBy(() -> OutsideRun.complete().of(" ")).isInstanceOf(WrongUse.class).hasMessageContaining("--command");
    }
}
