package brokerfromscratch.lab.learner;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.brokers.machine.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Types the book's answer to the first challenge of a chapter, the one that extends the broker, from the chapter's listings. */
final class Challenges {
    private static final Pattern LISTING = Pattern.compile("(?ms)^\\[source,java]\\R----\\R(.*?)^----$");

    private final Computer computer;
    private final List<String> listings;

    private Challenges(Computer computer, int lab) throws IOException {
        this.computer = computer;
        var chapter = Files.readString(Checkout.root().resolve("book/chapters")
            .resolve(computer.context().course().ownBrokerLab(lab).folder() + ".adoc"));
        listings = LISTING.matcher(chapter.split("\\[\\.challenge-task]")[1]).results().map(found -> found.group(1)).toList();
    }

    /** The project must be at the end of this lab. Returns the lines that were typed. */
    static List<String> solve(Computer computer, int lab) throws IOException {
        var challenge = new Challenges(computer, lab);
        challenge.type(lab);
        return challenge.listings.stream().flatMap(String::lines).map(String::strip).toList();
    }

    private void type(int lab) throws IOException {
        var code = listings.get(0);
        var lines = listings.get(listings.size() - 1).lines().toList();
        switch (lab) {
            case 31 -> edit("Topics", "(?s)(Errors validate\\(.*?)(return Errors.NONE;)", "$1" + code + "$2");
            case 32 -> before("Partition", "batch.ensureValid", code);
            case 33 -> {
                before("Journal", "file.setLength", code);
                before("Journal", "import ", "import java.nio.file.Files;");
            }
            case 34 -> {
                before("Offsets", "\n}", code);
                before("Offsets", "import ", "import org.apache.kafka.common.message.DeleteGroupsRequestData;\n"
                    + "import org.apache.kafka.common.message.DeleteGroupsResponseData;");
                before("Versions", "HIGHEST.put", lines.get(0));
                before("Broker", "default ->", lines.get(1));
                before("State", "default ->", lines.get(2));
            }
            case 35 -> {
                edit("Group", "(?s) join\\(.*?;", "$0\n" + code);
                before("Group", "private final ", "private static final int MAX_SIZE = 100;");
            }
            case 36 -> {
                before("Raft", "\n}", code);
                edit("Raft", "everyTick\\(.*\\)", "everyTick(raft::tick)");
                edit("Election", "private void restartTimer", "void restartTimer");
            }
            case 37 -> {
                edit("Raft", "(?s) commit\\(Request request\\)\\s*\\{", "$0\n" + code);
                before("Raft", "import ", "import org.apache.kafka.common.message.ProduceRequestData;\n"
                    + "import org.apache.kafka.common.record.internal.MemoryRecords;");
            }
            default -> {
                edit("Broker", "case OFFSET_FETCH.*", lines.get(0));
                before("State", "default ->", lines.get(1));
            }
        }
    }

    private void before(String type, String anchor, String code) throws IOException {
        edit(type, Pattern.quote(anchor), Matcher.quoteReplacement("\n" + code + "\n") + "$0");
    }

    private void edit(String type, String regex, String replacement) throws IOException {
        assertThat(computer.edit("ownbroker/" + type + ".java", regex, replacement)).as("%s has %s", type, regex).isTrue();
    }
}
