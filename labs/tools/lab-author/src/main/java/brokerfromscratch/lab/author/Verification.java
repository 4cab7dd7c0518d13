package brokerfromscratch.lab.author;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.CheckJob.When;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.marks.MarkedLayer;
import brokerfromscratch.lab.marks.StandIns;
import java.nio.file.Files;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** Runs all proofs of a lab, and reports each one when it is done. */
final class Verification {
    private final LabPlaces places;
    private final Catalogue catalogue;
    private final Function<CheckJob, LabReport> engine;
    private final Consumer<Proof> told;
    private int count;
    private int wrong;

    Verification(LabPlaces places, Function<CheckJob, LabReport> engine, Consumer<Proof> told) {
        this.places = places;
        this.catalogue = Catalogue.read(places);
        this.engine = engine;
        this.told = told;
    }

    void readTexts() {
        tell(TextProofs.exist(places));
        var page = places.chapter();
        var text = Files.exists(page) ? StandIns.removedFrom(MarkedLayer.text(page)) : "";
        var labPage = LabPage.of(page.getFileName().toString(), text);
        var texts = new TextProofs(places.lab(), labPage, CheckSource.below(places.checks()));
        texts.all().forEach(this::tell);
        tell(texts.catalogueIsComplete(catalogue));
        try {
            tell(texts.stepsHaveLessons(places.layer()));
        } catch (LabException e) {
            tell(new Proof("the marks can be read", List.of(e.getMessage())));
        }
    }

    /**
     * If the starter cannot be generated, that is the only result.
     *
     * @param build leave out the finished layer and the moments, and run only one mistake of each step
     */
    void runChecks(boolean build) {
        RunProofs proofs;
        try {
            proofs = new RunProofs(places, Starters.generate(places), places.layer(), catalogue, engine);
        } catch (LabException e) {
            tell(new Proof("the marks make a starter that compiles", List.of(e.getMessage())));
            return;
        }
        var moment = build ? When.NEVER : When.ALWAYS;
        tell(proofs.starterScoresNothing(moment));
        if (!build) {
            tell(proofs.finishedPasses());
        }
        var toRun = build ? catalogue.oneMistakeOfEachStep() : catalogue.mistakes().keySet();
        catalogue.mistakes().keySet()
                .forEach(name -> tell(toRun.contains(name) ? proofs.mistakeIsCaught(name) : proofs.mistakeFits(name)));
        catalogue.alternatives().forEach(folder -> tell(proofs.alternativePasses(folder, moment)));
    }

    private void tell(Proof proof) {
        count++;
        if (!proof.holds()) {
            wrong++;
        }
        told.accept(proof);
    }

    int count() {
        return count;
    }

    int wrong() {
        return wrong;
    }
}
