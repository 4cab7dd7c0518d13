package minibroker.compaction;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import minibroker.runtime.Storage;
import minibroker.runtime.StorageFile;
import minibroker.simulator.SimDisk;
import minibroker.simulator.SimulatedCrash;

/** The folder of a log on a simulated disk, just before a swap. It notes what happens, for the message of a failed check. */
final class SwapFolder {
    static final String LOG = "limits-0";
    static final List<String> REPLACED = List.of("100.log", "200.log", "300.log", "400.log");
    static final String OLD = "{0.log=old, 100.log=old, 200.log=old, 300.log=old, 400.log=old, 500.log=old}";
    static final String NEW = "{0.log=old, 100.log=new, 250.log=new, 300.log=new, 500.log=old}";

    enum Crash { KILL, POWER_LOSS }

    /** A call of the learner's code. */
    interface Call {
        void run() throws IOException;
    }

    private final SimDisk disk;
    private final List<String> events = new ArrayList<>();

    /** @param seed decides what survives a power loss */
    SwapFolder(long seed) throws IOException {
        disk = new SimDisk(seed);
        disk.createDirectory(LOG);
        for (int offset = 0; offset <= 500; offset += 100) {
            var file = write(LOG, offset + ".log", "old");
            file.force();
            file.release();
        }
        disk.forceDirectory("");
        disk.forceDirectory(LOG);
        disk.createDirectory(LOG + "/cleaned");
        for (var name : List.of("100.log", "250.log", "300.log")) {
            write(LOG + "/cleaned", name, "new").release();
        }
    }

    /** Returns one on a disk that renames open files, too. */
    static SwapFolder onLinux(long seed) throws IOException {
        var folder = new SwapFolder(seed);
        folder.disk.renameOpenFiles();
        return folder;
    }

    private StorageFile write(String folder, String name, String age) throws IOException {
        var file = disk.open(folder + "/" + name);
        file.append(StandardCharsets.UTF_8.encode(age + " " + name));
        return file;
    }

    SimDisk disk() {
        return disk;
    }

    void replace() throws IOException {
        events.add("replace:");
        FileSwap.replace(noting(), LOG, REPLACED);
    }

    void recover() throws IOException {
        events.add("recover finds " + String.join(" ", disk.list(LOG)) + ":");
        FileSwap.recover(noting(), LOG);
    }

    /** Crashes before this change of the disk; the first is 1. If the call makes fewer, crashes after it and returns false. */
    boolean interrupt(Call call, int operation, Crash crash) throws IOException {
        var interrupted = false;
        disk.crashAt(operation, disk::kill);
        try {
            call.run();
        } catch (SimulatedCrash planned) {
            interrupted = true;
        }
        crash(crash);
        return interrupted;
    }

    void crash(Crash crash) {
        if (crash == Crash.KILL) {
            events.add("the process is killed");
            disk.kill();
        } else {
            events.add("the power fails");
            disk.losePower();
        }
        disk.plugIn();
    }

    /** Returns the files of the log, each as old, new or damaged. */
    String log() throws IOException {
        var files = new TreeMap<String, String>();
        for (var name : disk.list(LOG)) {
            if (name.endsWith(".log")) {
                var text = read(name);
                files.put(name, text.endsWith(" " + name) ? text.substring(0, text.indexOf(' ')) : "damaged");
            }
        }
        return files.toString();
    }

    private String read(String name) throws IOException {
        var file = disk.open(LOG + "/" + name);
        var bytes = ByteBuffer.allocate((int) file.size());
        file.read(bytes, 0);
        file.release();
        return new String(bytes.array(), StandardCharsets.UTF_8);
    }

    /** Returns the names that are neither a part of the log, nor waiting to be deleted. */
    List<String> leftovers() throws IOException {
        return disk.list(LOG).stream().filter(name -> !name.endsWith(".log") && !name.endsWith(".deleted")).toList();
    }

    String events() {
        return String.join("\n", events);
    }

    private Storage noting() {
        InvocationHandler handler = (proxy, method, arguments) -> {
            try {
                var result = method.invoke(disk, arguments);
                if (List.of("rename", "delete", "forceDirectory").contains(method.getName())) {
                    events.add("  " + method.getName() + " " + arguments[0] + (arguments.length > 1 ? " " + arguments[1] : ""));
                }
                return result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        return (Storage) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Storage.class}, handler);
    }
}
