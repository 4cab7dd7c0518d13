package brokerfromscratch.book;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Joins JavaScript modules into one plain script, because a browser loads no modules from a folder on disk. A bundler would need
 * Node.js, which a learner does not have. Each module becomes a function, so its names stay private:
 *
 * <pre>
 *   import {find} from './dom.js';   ──▶   const {find} = modules['dom.js'];
 *   export {Menu};                   ──▶   return {Menu};
 * </pre>
 *
 * <p>Only these two forms are supported, and the export must be the last line. The files need different names, and must not
 * import each other in a circle.
 */
final class ScriptModules {
    private static final Pattern IMPORT = Pattern.compile("(?m)^import (?<names>\\{.*}) from '(?<path>.*/(?<file>.+))';");
    private static final Pattern EXPORT = Pattern.compile("(?m)^export (?<names>\\{.*});");

    private final Set<Path> added = new HashSet<>();
    private final StringBuilder functions = new StringBuilder();

    private ScriptModules() {}

    /** Returns a script that runs this module, after all that it imports. */
    static String join(Path main) throws IOException {
        var modules = new ScriptModules();
        modules.add(main);
        return "'use strict';\n{\nconst modules = {};\n" + modules.functions + "}\n";
    }

    private void add(Path module) throws IOException {
        if (!added.add(module.normalize())) {
            return;
        }
        var imports = IMPORT.matcher(Files.readString(module));
        while (imports.find()) {
            add(module.resolveSibling(imports.group("path")));
        }
        var withoutImports = imports.replaceAll("const ${names} = modules['${file}'];");
        var body = EXPORT.matcher(withoutImports).replaceAll("return ${names};");
        functions.append("\nmodules['" + module.getFileName() + "'] = (() => {\n" + body + "})();\n");
    }
}
