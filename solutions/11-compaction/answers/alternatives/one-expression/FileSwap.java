package minibroker.compaction;

import java.io.IOException;
import java.util.List;
import minibroker.runtime.Storage;

/** Renames no folder: the swap is decided while the folder {@code cleaned/go} exists. */
public final class FileSwap {
    private FileSwap() {}

    public static void replace(Storage disk, String log, List<String> old) throws IOException {
        var fresh = disk.list(log + "/cleaned");
        for (var name : fresh) {
            var file = disk.open(log + "/cleaned/" + name);
            file.force();
            file.release();
        }
        for (var name : old) {
            disk.open(log + "/cleaned/old-" + name).release();
        }
        disk.forceDirectory(log + "/cleaned");
        disk.forceDirectory(log);
        disk.createDirectory(log + "/cleaned/go");
        recover(disk, log);
    }

    public static void recover(Storage disk, String log) throws IOException {
        var cleaned = log + "/cleaned";
        if (disk.exists(cleaned + "/go")) {
            disk.forceDirectory(cleaned);
            for (var name : disk.list(cleaned)) {
                var old = log + "/" + name.replace("old-", "");
                if (name.startsWith("old-") && !disk.exists(old + ".deleted")) {
                    disk.rename(old, old + ".deleted");
                }
            }
            disk.forceDirectory(log);
            for (var name : disk.list(cleaned)) {
                if (Character.isDigit(name.charAt(0))) {
                    disk.rename(cleaned + "/" + name, log + "/" + name);
                }
            }
            disk.forceDirectory(log);
        }
        disk.delete(cleaned);
        disk.forceDirectory(log);
    }
}
