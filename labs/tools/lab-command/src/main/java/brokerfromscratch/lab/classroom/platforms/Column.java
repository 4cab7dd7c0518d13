package brokerfromscratch.lab.classroom.platforms;

import brokerfromscratch.lab.classroom.common.Names;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The columns of a roster or of corrections.csv. Moodle translates its titles; these are English, German, French and Spanish. */
public enum Column {
    NAME("(full|students?|sortable|display|participant|vollstandiger)?name|student|participant|nom(complet)?|nombre(completo)?"),
    FIRST("(first|given|fore|vor)names?|first|prenom"),
    LAST("(last|sur|family|nach|familien)name|last|nomdefamille|apellidos?"),
    ID("(canvas|student)?(user)?id|idnum[bm]er|student(number|no)|matrikel(nummer|nr)|numero(didentification|deid)"),
    TEAM("(team|groupe?|pair|gruppen?|grupo)(name|s)?"),
    ALIAS("e?mail(address|adresse)?|adressedecourriel|direcciondecorreo|(sis)?login(id)?|sisuserid|(student)?sisid"
        + "|(user|anmelde)name|alias(es)?\\d*|(moodle|canvas|platform)(name)?"),

    // Canvas's list of groups, in which "user_id" is the school's id; and its grade book
    CANVAS_ID("canvasuserid"),
    SIS_USER("sisuserid"),
    SIS_LOGIN("sisloginid"),
    SECTION("section"),

    // Moodle's export of grades
    COURSE_TOTAL("(coursetotal|kursgesamt|totalducours|totaldelcurso).*"),
    EXPORTED("(lastdownloaded|zuletztausdiesemkurs|derniertelechargement|ultim.descarga).*"),

    // Moodle's grading worksheet of one assignment
    PARTICIPANT("identifier|id|identifiant|identificador"),
    GRADE("grade|bewertung|note|calificacion"),
    MAX_GRADE("maximumgrade|bestwertung|notemaximale|calificacionmaxima"),
    MARKER("marker\\d*"),
    SUBMITTED("lastmodifiedsubmission"),
    GRADED("lastmodifiedgrade|zuletztgeandertbewertung|dernieremodificationnote|ultimamodificacioncalificacion"),

    // corrections.csv
    LAB("lab"),
    POINTS("points"),
    REMARK("remarks?");

    private final Pattern titles;

    /** @param titles as {@link Names#plain} writes them */
    Column(String titles) {
        this.titles = Pattern.compile(titles);
    }

    /** Returns the positions of the columns of this kind. */
    List<Integer> in(List<String> header) {
        return IntStream.range(0, header.size()).filter(i -> titles.matcher(Names.plain(header.get(i))).matches()).boxed()
            .toList();
    }
}
