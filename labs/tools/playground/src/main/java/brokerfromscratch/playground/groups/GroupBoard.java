package brokerfromscratch.playground.groups;

import brokerfromscratch.playground.game.Board;
import brokerfromscratch.playground.game.BoardScene;
import brokerfromscratch.playground.game.Guide;
import brokerfromscratch.playground.groups.Event.Kind;
import java.util.List;
import java.util.Optional;

/** Connects a {@link Group} to the game: each step is one second. */
final class GroupBoard implements Board {
    /** One slow consumer needs this long for all records. The reader's classes may never come to rest. */
    private static final int LONGEST_WAIT_SECONDS = 270;

    private final GroupChallenge challenge;
    private final boolean isMine;
    private final Group group;
    private final GroupScene start;
    private final int beganAt;
    private GroupScene scene;
    private int moves;
    private int movedAt;
    private boolean isQuiet = true;

    GroupBoard(GroupChallenge challenge, long seed, GroupSetup setup, boolean isMine) {
        this.challenge = challenge;
        this.isMine = isMine;
        group = new Group(seed, setup, challenge.rules().running());
        start = group.look(challenge.rules());
        scene = start;
        beganAt = group.second();
    }

    @Override
    public BoardScene start() {
        return start;
    }

    @Override
    public boolean isPossible(String move) {
        var rules = challenge.rules();
        return Move.named(move).filter(each -> rules.allow(each, scene)).isPresent()
            && rules.guide().allows(move, moves, isQuiet);
    }

    @Override
    public Frame make(String move) {
        group.make(Move.named(move).orElseThrow());
        moves++;
        movedAt = group.second();
        isQuiet = false;
        return look();
    }

    @Override
    public Frame step() {
        group.tick();
        var frame = look();
        var isCircle = scene.events().of(Kind.TIMED_OUT).last().filter(last -> last.second() == group.second()).isPresent()
            && new EndlessRebalanceGoal().check(scene).isReached();
        isQuiet = scene.isAtRest() || isCircle || group.second() - movedAt >= LONGEST_WAIT_SECONDS;
        return isCircle ? new Frame(scene, frame.sentence() + " From here on, it all repeats.", true, frame.atMs()) : frame;
    }

    private Frame look() {
        var before = scene;
        scene = group.look(challenge.rules());
        var news = GroupNews.between(before, scene);
        return new Frame(scene, news.text(), news.isMajor(), (group.second() - beganAt) * 1_000);
    }

    @Override
    public boolean isQuiet() {
        return isQuiet;
    }

    @Override
    public boolean isReached() {
        return challenge.condition().check(scene).isReached();
    }

    /** A miss is explained only if the group has come to rest, because the explanations speak of finished work. */
    @Override
    public Optional<Verdict> verdict() {
        var finding = challenge.condition().check(scene);
        if (!finding.isReached() && !scene.isAtRest()) {
            return Optional.empty();
        }
        if (finding.isReached() || isMine || !scene.setup().equals(challenge.setup())) {
            return finding.verdict();
        }
        return new DeadEnds(scene).find(challenge.name()).map(finding::asDeadEnd).orElse(finding).verdict();
    }

    @Override
    public Controls controls() {
        var guide = challenge.rules().guide();
        if (guide.isEmpty()) {
            return GroupControls.of(scene);
        }
        return guide.current(moves, isQuiet).map(prompt -> prompt.controls(isQuiet, List.of())).orElse(Guide.FINISHED);
    }

    @Override
    public String setup() {
        return scene.setup().inWords() + " · the poll loop is a model";
    }

    @Override
    public String hash() {
        return group.hash();
    }
}
