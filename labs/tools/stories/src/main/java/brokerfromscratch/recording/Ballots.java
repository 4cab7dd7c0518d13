package brokerfromscratch.recording;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A scene of three brokers in one election.
 *
 * @param messages those that are on their way, at most one in each direction
 * @param timers   by broker, the milliseconds until it begins an election; none for a broker whose timer is not shown
 */
public record Ballots(int epoch, List<Voter> voters, List<Message> messages, Map<Integer, Integer> timers) implements Scene {
    public Ballots(int epoch, List<Voter> voters, List<Message> messages) {
        this(epoch, voters, messages, Map.of());
    }

    /** @param votedFor the brokers that it has voted for, in this order */
    public record Voter(int id, boolean hasWon, List<Integer> votedFor) {
        String role() {
            if (hasWon) {
                return "controller";
            }
            return votedFor.contains(id) ? "candidate" : "voter";
        }
    }

    public Ballots with(Map<Integer, Integer> timersMs) {
        return new Ballots(epoch, voters, messages, Map.copyOf(timersMs));
    }

    String timerOf(int id) {
        return timers.get(id) / 1_000 + "." + timers.get(id) % 1_000 / 100 + " s";
    }

    List<Integer> winners() {
        return voters.stream().filter(Voter::hasWon).map(Voter::id).toList();
    }

    @Override
    public List<String> facts() {
        var facts = new ArrayList<String>();
        for (var voter : voters) {
            facts.add(voter.id() + " is a " + voter.role());
            facts.add(voter.id() + " voted for " + listed(voter.votedFor()));
            if (timers.containsKey(voter.id())) {
                facts.add(voter.id() + " has a timer of " + timerOf(voter.id()));
            }
        }
        messages.forEach(message -> facts.add(message.toString()));
        facts.add("winners of epoch " + epoch + ": " + listed(winners()));
        return facts;
    }

    private static String listed(List<Integer> ids) {
        return ids.isEmpty() ? "nobody" : ids.stream().map(String::valueOf).collect(Collectors.joining(" and "));
    }

    /** An epoch has at most one winner, who has the votes of a majority. */
    @Override
    public boolean isBroken() {
        return winners().size() > 1 || winners().stream().anyMatch(winner -> votesFor(winner) <= voters.size() / 2);
    }

    private long votesFor(int candidate) {
        return voters.stream().filter(voter -> voter.votedFor().contains(candidate)).count();
    }

    @Override
    public String changesSince(Scene before) {
        if (winners().size() > 1) {
            return "Brokers " + listed(winners()) + " have both won epoch " + epoch + ".";
        }
        return isBroken() ? "Broker " + listed(winners()) + " has won epoch " + epoch + " without a majority." : "";
    }

    @Override
    public String svg(Scene before) {
        return new BallotsPicture(this, (Ballots) before).svg();
    }
}
