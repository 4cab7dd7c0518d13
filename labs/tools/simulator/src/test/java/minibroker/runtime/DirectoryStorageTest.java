package minibroker.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A real data directory")
class DirectoryStorageTest extends StorageContract {
    @TempDir
    Path directory;
    private Storage storage;

    @Override
    protected Storage storage() throws IOException {
        storage = new DirectoryStorage(directory.resolve("data"));
        return storage;
    }

    /** Windows may refuse to delete a folder in which a file is open. */
    @AfterEach
    void closeFiles() {
        storage.abandon();
    }

    @Test
    @DisplayName("is named, with a remedy, if its lock file cannot be written")
    void lockNotWritable() throws IOException {
        storage().createDirectory(".lock");                  // unlike a missing permission, this stops root, too
        assertThatIOException().isThrownBy(() -> storage.lock(".lock"))
            .withMessageContainingAll("Make " + directory.resolve("data").toRealPath() + " and", "writable", "log.dirs");
    }

    @Test
    @DisplayName("gives the reason that Java leaves out when a permission is missing")
    void permissionDenied() throws IOException {
        var root = Path.of(storage().location());
        assertThat(DirectoryStorage.withRemedy(root, new AccessDeniedException(".lock")))
            .isInstanceOf(AccessDeniedException.class).hasMessageStartingWith(".lock: permission denied. Make " + root);
    }

    @Test
    @DisplayName("a file that somebody else cut ends a transfer, although we remember it longer")
    void cutFromOutside() throws IOException {
        var file = storage().open("log");
        file.append(bytes("abcdef"));
        try (var outsider = FileChannel.open(directory.resolve("data/log"), StandardOpenOption.WRITE)) {
            outsider.truncate(2);
        }
        var out = Channels.newChannel(new ByteArrayOutputStream());
        assertThat(file.transferTo(0, 6, out)).isEqualTo(2);
        assertThatThrownBy(() -> file.transferTo(2, 4, out)).isInstanceOf(EOFException.class).hasMessageContaining("2 bytes");
        file.release();
    }

    @Test
    @DisplayName("once it is abandoned, its files are closed, and a late job of the worker changes nothing")
    void abandoned() throws IOException {
        var storage = storage();
        var file = storage.open("log").retain();
        file.append(bytes("abc"));

        storage.abandon();

        assertThatThrownBy(() -> file.append(bytes("def"))).isInstanceOf(ClosedChannelException.class);
        assertThatIOException().isThrownBy(() -> storage.open("other"));
        assertThatIOException().isThrownBy(() -> storage.createDirectory("other"));
        assertThatIOException().isThrownBy(() -> storage.rename("log", "other"));
        assertThatIOException().isThrownBy(() -> storage.delete("log"));
        file.release();
        assertThat(storage.list("")).containsExactly("log");
        assertThat(directory.resolve("data/log")).usingCharset(UTF_8).hasContent("abc");
    }
}
