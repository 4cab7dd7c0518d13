package brokerfromscratch.lab.author;

import java.net.URI;
import java.net.URISyntaxException;
import javax.tools.FileObject;
import javax.tools.SimpleJavaFileObject;

/** A source in memory. */
public final class TextOfSource extends SimpleJavaFileObject {
    private static final String SCHEME = "text";

    private final String text;

    /** @param file the path below the source folder, with slashes */
    public TextOfSource(String file, String text) {
        super(uri(file), Kind.SOURCE);
        this.text = text;
    }

    private static URI uri(String file) {
        try {
            return new URI(SCHEME, null, "/" + file, null);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(e);
        }
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
        return text;
    }

    /** Returns the path below the source folder for such a text, or else the name of the file. */
    public static String fileOf(FileObject source) {
        if (source == null) {
            return "";
        }
        var uri = source.toUri();
        return SCHEME.equals(uri.getScheme()) ? uri.getPath().substring(1) : source.getName();
    }
}
