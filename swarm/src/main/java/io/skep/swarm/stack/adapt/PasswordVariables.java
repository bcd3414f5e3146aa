package io.skep.swarm.stack.adapt;

import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.text.UserFiles;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.swarm.compose.ComposeMerger;
import io.skep.swarm.compose.ComposeReader.EnvFormat;
import io.skep.swarm.compose.EnvFile;
import io.skep.swarm.compose.FilePaths;
import io.skep.swarm.compose.yaml.YamlNode;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the variables of the environment, {@code .env} and the env files that seem to be passwords. */
public record PasswordVariables(ComposeProject project) {
    private static final Pattern NAME = Pattern.compile(
            "(?i)(?!.*_(FILE|PATH|DIR)$).*(PASS|SECRET|TOKEN|_KEY|APIKEY|_PWD|_PW$|SALT|CREDENTIAL|_DSN$).*");
    private static final Pattern URL_WITH_PASSWORD = Pattern.compile("://[^/\\s]*:[^/\\s]+@");
    private static final Pattern SETTING = Pattern.compile("(?i)|true|false|null|yes|no|\\d{1,4}|(\\.{1,2}|~)/.*");
    private static final Pattern REFERENCE = Pattern.compile("(?<!\\$)(?:\\$\\$)*\\$\\{?(\\w+)");

    /** A key whose value starts with a variable, as in {@code PASSWORD: "${PW}"}. The groups are the key and the variable. */
    private static final Pattern ASSIGNMENT = Pattern.compile("([\\w.-]+)[\"']?[ \\t]*[:= ][ \\t]*[\"']?\\$\\{?(\\w+)");

    private static final Pattern VARIABLE_AS_URL_PASSWORD = Pattern.compile("://[^/\\s]*:\\$\\{?(\\w+)[^/\\s@]*@");

    /**
     * A variable that seems to be a password.
     *
     * @param isLiteral whether an apply can read it again, which it must if only its digest is stored
     */
    public record PasswordVariable(String name, String value, boolean isLiteral) {
        public boolean isInClear(List<Resource> resources) {
            return resources.stream()
                    .flatMap(resource -> OpaqueValues.texts(resource.spec()))
                    .anyMatch(text -> text.contains(value));
        }

        @Override
        public String toString() {
            return name;
        }
    }

    /** Marks the warning about a password that could not be hidden. */
    public record UnhiddenPassword(String name) implements Diagnostic.Extra {}

    /** Leaves out what the stack's {@code environment} sets to a plain value, since the topology says what is sensitive there. */
    public List<PasswordVariable> find() {
        List<PasswordVariable> found = new ArrayList<>();
        String dotEnv = new FilePaths(project.directory()).rebase(".env");
        Set<String> usedAsPasswords = usedAsPasswords();
        usedVariables()
                .distinct()
                .filter(name -> inBlock(name) instanceof Value.Nothing)
                .forEach(name -> {
                    String value = project.variables().text(name).orElse("");
                    if (isPassword(name, value)
                            || (usedAsPasswords.contains(name)
                                    && !SETTING.matcher(value).matches())) {
                        found.add(new PasswordVariable(
                                name, value, !project.variables().isFromFile(name) || isLiteral(dotEnv, name, value)));
                    }
                });
        project.services().values().stream()
                .flatMap(service -> service.items("env_file").stream())
                .flatMap(
                        file -> (file instanceof Mapping options ? options.text("path") : YamlNode.text(file)).stream())
                .distinct()
                .forEach(path -> envFileVariables(path).forEach((name, value) -> {
                    if (isPassword(name, value) && !(inBlock(name) instanceof Value.Text)) {
                        found.add(new PasswordVariable(name, value, isLiteral(path, name, value)));
                    }
                }));
        return found.stream()
                .sorted(Comparator.comparing(PasswordVariable::name))
                .toList();
    }

    /** Returns the variables that the files use and nothing sets. Any of them may have been a password when the stack was deployed. */
    public List<String> unsetNames() {
        return usedVariables()
                .distinct()
                .filter(name -> project.variables().text(name).isEmpty())
                .toList();
    }

    /** Returns the names that have a literal value wherever they are set. */
    public static List<String> literalNames(List<PasswordVariable> passwords) {
        return passwords.stream()
                .map(PasswordVariable::name)
                .distinct()
                .filter(name -> passwords.stream()
                        .allMatch(other -> other.isLiteral() || !other.name().equals(name)))
                .toList();
    }

    private Value inBlock(String name) {
        return OpaqueValues.entry(project.variables().block(), name);
    }

    private boolean isLiteral(String path, String name, String value) {
        return project.reader()
                .asSecret(path, name, value, project.model().range())
                .isPresent();
    }

    /** Returns the variables that the files interpolate or pass on by name, and those of {@code .env}, which may use each other. */
    private Stream<String> usedVariables() {
        Stream<String> interpolated = fileTexts().stream()
                .flatMap(text -> REFERENCE.matcher(text).results())
                .map(reference -> reference.group(1));
        Stream<String> inherited = project.services().values().stream()
                .map(service -> ComposeMerger.dictionary(service, "environment"))
                .flatMap(environment -> environment.entries().keySet().stream().filter(name -> !environment.has(name)));
        return Stream.of(interpolated, inherited, project.variables().dotEnv().keySet().stream())
                .flatMap(names -> names);
    }

    /** Returns the variables that the files put where a password goes, whatever they are called. */
    private Set<String> usedAsPasswords() {
        Set<String> names = new TreeSet<>();
        for (String text : fileTexts()) {
            ASSIGNMENT
                    .matcher(text)
                    .results()
                    .filter(assignment -> NAME.matcher(assignment.group(1)).matches())
                    .forEach(assignment -> names.add(assignment.group(2)));
            VARIABLE_AS_URL_PASSWORD.matcher(text).results().forEach(url -> names.add(url.group(1)));
        }
        return names;
    }

    private List<String> fileTexts() {
        return project.paths().stream()
                .flatMap(
                        path -> project.reader().readBytes(path, project.model().range()).stream())
                .map(UserFiles::decodeLeniently)
                .toList();
    }

    private Map<String, String> envFileVariables(String path) {
        return project.reader()
                .readEnvFile(
                        path,
                        EnvFormat.INTERPOLATION,
                        false,
                        project.variables(),
                        _ -> Optional.empty(),
                        project.model().range())
                .<Map<String, String>>map(EnvFile.Parsed::variables)
                .orElse(Map.of());
    }

    private static boolean isPassword(String name, String value) {
        return (NAME.matcher(name).matches() && !SETTING.matcher(value).matches())
                || URL_WITH_PASSWORD.matcher(value).find();
    }
}
