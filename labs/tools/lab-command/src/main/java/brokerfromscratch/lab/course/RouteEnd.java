package brokerfromscratch.lab.course;

import brokerfromscratch.lab.course.Route.Offer;
import java.util.ArrayList;
import java.util.List;

/** What a route offers after its finale, and which of that the learner has done. */
public record RouteEnd(LearnerContext context, Route route) {
    public static final String PUBLISH = "hand-in --publish ../my-broker";
    public static final String OFFER_TO_PUBLISH = "To show your work (this repeats the checks): " + LearnerContext.type(PUBLISH);

    /** Returns what the learner can do after this route, apart from showing their work. */
    public List<Offer> offers() {
        if (route.isFromScratch() && !route.isFinished(context.progress())) {
            return List.of();                   // its eight labs fill the first screen
        }
        var offers = new ArrayList<>(route.then());
        context.course().afterRoute(context.progress()).filter(lab -> !route.isFromScratch())
            .ifPresent(lab -> offers.add(new Offer("start " + lab, "the small broker")));
        return offers;
    }

    /**
     * Returns the offers to take next. Nothing records that a page was read, so pages come together with the lab after them.
     * If no lab follows, it is just one offer. What the learner has skipped comes last.
     */
    public List<Offer> nextOffers() {
        var ahead = route.offersAhead(context.progress()).stream().filter(openOffers()::contains).toList();
        var open = ahead.isEmpty() ? openOffers() : ahead;
        var firstLab = open.stream().filter(offer -> offer.lab().isPresent()).findFirst();
        return open.stream().limit(firstLab.map(open::indexOf).orElse(0) + 1L).toList();
    }

    /** Returns true from the exam until the course's last lab is done. That way has a fixed order, so there is no choice. */
    public boolean goesOn() {
        return route.isFromScratch() && route.isFinalePassed(context.progress()) && !nextOffers().isEmpty();
    }

    /** Returns true if the offer is a lab or a route that the learner has finished. */
    public boolean isDone(Offer offer) {
        var progress = context.progress();
        return offer.lab().filter(lab -> progress.lab(lab).isFinished()).isPresent() || context.course().routes().stream()
            .anyMatch(other -> offerOf(other).command().equals(offer.command()) && other.isFinalePassed(progress));
    }

    private List<Offer> openOffers() {
        return route.then().stream().filter(offer -> !isDone(offer) && !isPassedOver(offer)).toList();
    }

    /** A page is behind the learner once they have begun the lab after it. */
    private boolean isPassedOver(Offer offer) {
        var labAfter = route.then().stream().dropWhile(each -> !each.equals(offer)).flatMap(each -> each.lab().stream());
        return offer.lab().isEmpty()
            && labAfter.limit(1).map(context.progress()::lab).anyMatch(lab -> lab.isOpened() || lab.isFinished());
    }

    private static Offer offerOf(Route other) {
        return new Offer("--route " + other.name(), other.title());
    }

    /** Returns all that is left to try, including the other routes. */
    public List<Offer> allOffers() {
        var offers = new ArrayList<>(List.of(new Offer(PUBLISH, "your work to show (repeats the checks)")));
        offers.addAll(openOffers());
        context.course().routes().stream().map(RouteEnd::offerOf).filter(other -> !isDone(other)).forEach(offers::add);
        return offers.stream().distinct().toList();
    }
}
