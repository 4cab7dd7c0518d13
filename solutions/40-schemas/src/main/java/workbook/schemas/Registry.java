package workbook.schemas;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import workbook.schemas.Refusal.Code;
import workbook.schemas.RegistryState.Deletion;

/**
 * One instance of the schema registry. Any number of them can use the same topic, and any thread may call them.
 *
 * <p>Each method first replays what other instances have written, and throws a {@link Refusal} if it cannot do its work.
 */
public final class Registry implements AutoCloseable {
    public static final String TOPIC = "_schemas";
    /** In place of a subject: the default level of all subjects. */
    public static final String ALL_SUBJECTS = "";
    /** In place of the number of a version. */
    public static final int LATEST = -1;

    private static final int MAX_ATTEMPTS = 100;
    private static final int MAX_SUBJECT_CHARS = 300;         // the longest name of a topic, with a suffix

    private final RegistryState state = new RegistryState();  // guarded by this, like the topic
    private final SchemaTopic topic;
    private final Map<Integer, String> knownSchemas = new ConcurrentHashMap<>();

    /** Creates the topic if it does not exist. */
    public Registry(String bootstrapServers) {
        topic = new SchemaTopic(bootstrapServers, state::replay);
    }

    /** Returns the version of the subject that has this schema, and adds it first if necessary. */
    public Version register(String subject, String schema) {
        return register(subject, new SchemaText(schema), false);
    }

    /** @param normalize whether a new schema is stored in the spelling of Avro's library */
    public synchronized Version register(String subject, SchemaText text, boolean normalize) {
        requireValid(subject);
        catchUp();
        // tag::register[]
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            var schema = candidate(text, false);
            var history = state.versions(subject, false);
            var existing = schema.among(history);
            if (existing.isPresent()) {
                return existing.get();
            }
            requireCompatible(subject, schema, history);
            var proposal = state.subjects.propose(subject, schema.spelling(normalize));
            topic.append(RegistryState.newVersionKey(), RegistryState.json(proposal));    // replays up to this record
        }
        // end::register[]
        throw Code.STORE_FAILED.because("None of %d proposals has counted. Try again.", MAX_ATTEMPTS);
    }

    /** An id never changes its schema, so one that was looked up before is answered even while the brokers are down. */
    public String schema(int id) {
        var known = knownSchemas.get(id);
        return known != null ? known : lookUp(id);
    }

    private synchronized String lookUp(int id) {
        if (state.subjects.schema(id).isEmpty()) {
            catchUp();
        }
        var schema = state.subjects.schema(id).orElseThrow(() -> Code.SCHEMA_NOT_FOUND.because("Schema %d not found.", id));
        knownSchemas.put(id, schema);
        return schema;
    }

    /** Returns the versions of all subjects, sorted by subject and number. */
    public synchronized List<Version> all(boolean withDeleted) {
        catchUp();
        return state.subjects.names().stream().sorted().flatMap(name -> state.versions(name, withDeleted).stream()).toList();
    }

    /** Returns at least one version, the oldest one first. */
    public synchronized List<Version> versions(String subject, boolean withDeleted) {
        catchUp();
        var versions = state.versions(subject, withDeleted);
        if (versions.isEmpty()) {
            throw Code.SUBJECT_NOT_FOUND.because("Subject '%s' not found.", subject);
        }
        return versions;
    }

    public Version version(String subject, int number, boolean withDeleted) {
        return numbered(number, versions(subject, withDeleted));
    }

    /** Returns the version of the subject that has this schema. */
    public synchronized Version find(String subject, SchemaText text, boolean withDeleted) {
        var versions = versions(subject, withDeleted);
        return candidate(text, withDeleted).among(versions)
            .orElseThrow(() -> Code.SCHEMA_NOT_FOUND.because("Subject '%s' does not have this schema.", subject));
    }

    public Version find(String subject, String schema, boolean withDeleted) {
        return find(subject, new SchemaText(schema), withDeleted);
    }

    /**
     * Compares a schema with one version, or with all of them if the subject's level is transitive. Registers nothing. The first
     * schema of a subject is compatible with its latest version.
     */
    public synchronized List<String> problems(String subject, int number, SchemaText text) {
        catchUp();
        var schema = candidate(text, false);
        var history = state.versions(subject, false);
        var named = number == LATEST ? history : List.of(numbered(number, history));
        return schema.problems(levelInUse(subject), levelInUse(subject).isTransitive() ? history : named);
    }

    /** Returns the versions that refer to this one. */
    public List<Version> referringTo(Version used, boolean withDeleted) {
        return referringTo(List.of(used), withDeleted);
    }

    private List<Version> referringTo(List<Version> used, boolean withDeleted) {
        return all(withDeleted).stream().filter(version -> !used.contains(version))
            .filter(version -> SchemaText.ofStored(version.schema()).references().stream().anyMatch(reference -> used.stream()
                .anyMatch(each -> each.subject().equals(reference.subject()) && each.version() == reference.version())))
            .toList();
    }

    /** Deletes all versions of a subject, and returns them. A permanent deletion must follow a soft one. */
    public synchronized List<Version> delete(String subject, boolean permanent) {
        var all = versions(subject, true);
        var live = state.versions(subject, false);
        if (permanent != live.isEmpty()) {
            throw permanent ? Code.SUBJECT_NOT_DELETED.because("Delete '%s' without permanent=true first.", subject)
                : Code.SUBJECT_DELETED.because("Subject '%s' is deleted already.", subject);
        }
        var deleted = permanent ? all : live;
        markDeleted(subject, deleted, permanent);
        return deleted;
    }

    /** The same for one version. */
    public synchronized Version delete(String subject, int number, boolean permanent) {
        var version = version(subject, number, permanent || number != LATEST);
        if (permanent != (state.deletion(version) == Deletion.SOFT)) {
            throw permanent ? Code.VERSION_NOT_DELETED.because("Delete this version without permanent=true first.")
                : Code.VERSION_DELETED.because("Version %d is deleted already.", version.version());
        }
        markDeleted(subject, List.of(version), permanent);
        return version;
    }

    /** Returns the level that was set for the subject, or else the default if that is asked for. */
    public synchronized Level level(String subject, boolean orDefault) {
        catchUp();
        if (state.level(subject).isEmpty() && !subject.equals(ALL_SUBJECTS) && !orDefault) {
            throw Code.NO_LEVEL.because("Subject '%s' has no compatibility level of its own.", subject);
        }
        return levelInUse(subject);
    }

    /** With null, the subject has the default level again. The versions that exist are not checked. */
    public synchronized void setLevel(String subject, Level level) {
        if (!subject.equals(ALL_SUBJECTS)) {
            requireValid(subject);
        }
        catchUp();
        topic.append(RegistryState.levelKey(subject), level == null ? null : level.name());
    }

    private void catchUp() {
        topic.catchUp();
        if (state.hasForeignRecords()) {
            throw Code.STORE_FAILED.because("The topic %s has records of another kind of registry.", TOPIC);
        }
    }

    private Level levelInUse(String subject) {
        return state.level(subject).or(() -> state.level(ALL_SUBJECTS)).orElse(Level.BACKWARD);
    }

    /** Replaces {@link #LATEST} in the references, because an id must keep its meaning. */
    private Candidate candidate(SchemaText text, boolean withDeleted) {
        var references = text.references().stream().map(each -> state.versions(each.subject(), withDeleted).stream()
            .filter(version -> each.version() == LATEST || each.version() == version.version()).reduce((earlier, later) -> later)
            .map(version -> new Reference(each.name(), each.subject(), version.version()))
            .orElseThrow(() -> Code.INVALID_SCHEMA.because("The reference to version %d of subject '%s' is unknown.",
                each.version(), each.subject()))).toList();
        return new Candidate(new SchemaText(references, text.schema()), state);
    }

    private void requireCompatible(String subject, Candidate schema, List<Version> history) {
        var problems = schema.problems(levelInUse(subject), history);
        if (!problems.isEmpty()) {
            throw Code.INCOMPATIBLE.because("The schema is not %s compatible: %s", levelInUse(subject),
                String.join("; ", problems));
        }
    }

    /** The level ends with the last version, so a subject that gets the same name later does not inherit it. */
    private void markDeleted(String subject, List<Version> versions, boolean permanent) {
        referringTo(versions, permanent).stream().findFirst().ifPresent(user -> {
            throw Code.REFERENCE_EXISTS.because("Version %d of subject '%s' refers to it.", user.version(), user.subject());
        });
        var deletion = permanent ? Deletion.PERMANENT : Deletion.SOFT;
        versions.forEach(version -> topic.append(RegistryState.deletionKey(version), deletion.name()));
        if (state.versions(subject, false).isEmpty() && state.level(subject).isPresent()) {
            topic.append(RegistryState.levelKey(subject), null);
        }
    }

    private static Version numbered(int number, List<Version> versions) {
        return versions.stream().filter(version -> number == LATEST || version.version() == number)
            .reduce((earlier, later) -> later).orElseThrow(() -> Code.VERSION_NOT_FOUND.because("Version %d not found.", number));
    }

    private static void requireValid(String subject) {
        if (subject.isEmpty() || subject.length() > MAX_SUBJECT_CHARS || !SchemaText.survivesUtf8(subject)
                || subject.chars().anyMatch(Character::isISOControl)) {
            throw Code.INVALID_SUBJECT.because("A subject has 1 to %d characters of Unicode, and no control characters.",
                MAX_SUBJECT_CHARS);
        }
    }

    @Override
    public synchronized void close() {
        topic.close();
    }
}
