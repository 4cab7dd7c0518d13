package ownbroker;

import java.io.IOException;

/** Ends the process if the disk fails, because we cannot know what is in our files then. */
final class Disk {
    interface Action {
        void run() throws IOException;
    }

    static void runOrStop(Action action) {
        try {
            action.run();
        } catch (IOException e) {
            System.err.println("The broker stops, because the disk has failed: " + e);
            Runtime.getRuntime().halt(1);
        }
    }
}
