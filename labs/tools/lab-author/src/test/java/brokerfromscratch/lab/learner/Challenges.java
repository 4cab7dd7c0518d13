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

    /** Types the answer with the mistake that the chapter warns of. Returns a part of the story that its check must tell. */
    static String solveWrongly(Computer computer, int lab) throws IOException {
        return new Challenges(computer, lab).typeTemptingAnswer(lab);
    }

    private String typeTemptingAnswer(int lab) throws IOException {
        var code = listings.getFirst();
        switch (lab) {
            case 31 -> {
                edit("Topics", "Errors validate\\(.*", "$0\n" + code);
                return "ignore only this error";
            }
            case 32 -> {
                edit("Topics", " produce\\(Request.*", "$0\n" + code.replace("batch.sizeInBytes()", "request.bytes().length"));
                return "harms nobody";
            }
            case 33 -> {
                type(lab);
                edit("Journal", "Files.createTempFile\\(.*", "folder.resolve(\"journal.damaged\");");
                return "has overwritten its copy";
            }
            case 34 -> {
                type(lab);
                edit("Broker", "DELETE_GROUPS -> cluster.commit", "DELETE_GROUPS -> state.apply");
                return "but not the deletions";
            }
            case 35 -> {
                before("Group", "waitWhile(member, () -> generation == oldGeneration", code);
                return "would stop the whole group";
            }
            case 36 -> {
                type(lab);
                edit("Raft", "election.restartTimer\\(\\);", "return;");
                return "must still step down";
            }
            case 37 -> {
                before("Partition", "batch.ensureValid", "if (batch.maxTimestamp() > System.currentTimeMillis() + 3_600_000) "
                    + "throw Errors.INVALID_TIMESTAMP.exception();");
                return "replays it tomorrow";
            }
            default -> {
                edit("Election", "SUPPORT_LASTS_MS = 3_000", "SUPPORT_LASTS_MS = 1_500");
                return "a newer commit";
            }
        }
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
            case 35 -> edit("Group", " join\\(.*\\{", "$0\n" + code);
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
