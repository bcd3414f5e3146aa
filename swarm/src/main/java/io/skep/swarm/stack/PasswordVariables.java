package io.skep.swarm.stack;

import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.schedule.Ping;
import io.skep.plans.text.UserFiles;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.swarm.stack.adapt.ComposeProject;
import io.skep.swarm.stack.compose.ComposeMerger;
import io.skep.swarm.stack.compose.ComposeReader.EnvFormat;
import io.skep.swarm.stack.compose.variables.EnvFile;
import io.skep.swarm.stack.compose.yaml.YamlNode;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the variables that seem to be passwords, in skep's environment, in {@code .env} and in the services' env files.
 * A variable counts in three cases:
 *
 * <ul>
 *   <li>Its name suggests a password, as {@code DB_PASSWORD} does.
 *   <li>Its value is a URL with a password.
 *   <li>A Compose file uses it as a password, as in <code>POSTGRES_PASSWORD: ${PW}</code>, or in the URL of a ping.
 * </ul>
 */
public record PasswordVariables(ComposeProject project) {
    private static final Pattern PASSWORD_NAME = Pattern.compile(
            "(?i)(?!.*_(FILE|PATH|DIR)$).*(PASS|SECRET|TOKEN|_KEY|APIKEY|_PWD|_PW$|SALT|CREDENTIAL|_DSN$).*");
    private static final Pattern URL_WITH_PASSWORD = Pattern.compile("://[^/\\s:]*+:[^/\\s]+@");
    /** Values that are no password whatever their name: nothing, a boolean, a small number or a relative path. */
    private static final Pattern HARMLESS_VALUE =
            Pattern.compile("(?i)|true|false|null|yes|no|\\d{1,4}|(\\.{1,2}|~)/.*");

    private static final Pattern REFERENCE = Pattern.compile("(?<!\\$)(?:\\$\\$)*+\\$\\{?(\\w+)");

    /**
     * A key whose value starts with a variable, as in {@code PASSWORD: "${PW}"}. The groups are the key and the
     * variable. A match cannot start inside a word, because trying that takes quadratic time.
     */
    private static final Pattern ASSIGNMENT =
            Pattern.compile("(?:\\G|(?<![\\w.-]))([\\w.-]++)[\"']?(?:[ \\t]*+[:=]|\\t*+ )[ \\t]*+[\"']?\\$\\{?(\\w+)");

    private static final Pattern PING_URL = Pattern.compile("\\b(?:success|failure)[\"']?:\\s*+(\\S++)");

    private static final Pattern URL_CREDENTIALS = Pattern.compile("://[^/\\s]*@");
    private static final Pattern LAST_VARIABLE_AFTER_COLON = Pattern.compile("^.*:\\$\\{?(\\w+)");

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

    /**
     * Returns the passwords by name, except those that the stack's {@code environment} sets: there the topology says
     * what is sensitive.
     */
    public List<PasswordVariable> find() {
        List<PasswordVariable> found = new ArrayList<>(findInComposeVariables());
        envFilePaths().forEach(path -> found.addAll(findInEnvFile(path)));
        found.sort(Comparator.comparing(PasswordVariable::name));
        return List.copyOf(found);
    }

    private List<PasswordVariable> findInComposeVariables() {
        Set<String> usedAsPasswords = usedAsPasswords();
        List<PasswordVariable> found = new ArrayList<>();
        for (String name : usedVariables().distinct().toList()) {
            if (!(inBlock(name) instanceof Value.Nothing)) {
                continue;
            }
            String value = project.variables().text(name).orElse("");
            boolean isUsedAsPassword = usedAsPasswords.contains(name)
                    && !HARMLESS_VALUE.matcher(value).matches();
            if (isPassword(name, value) || isUsedAsPassword) {
                boolean isLiteral = project.variables()
                        .fileOf(name)
                        .map(file -> isLiteral(file, name, value))
                        .orElse(true);
                found.add(new PasswordVariable(name, value, isLiteral));
            }
        }
        return found;
    }

    private List<String> envFilePaths() {
        return project.services().values().stream()
                .flatMap(service -> service.items("env_file").stream())
                .map(file -> file instanceof Mapping options ? options.text("path") : YamlNode.text(file))
                .flatMap(Optional::stream)
                .distinct()
                .toList();
    }

    private List<PasswordVariable> findInEnvFile(String path) {
        List<PasswordVariable> found = new ArrayList<>();
        envFileVariables(path).forEach((name, value) -> {
            if (isPassword(name, value) && !(inBlock(name) instanceof Value.Text)) {
                found.add(new PasswordVariable(name, value, isLiteral(path, name, value)));
            }
        });
        return found;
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
        Set<String> names = new LinkedHashSet<>();
        passwords.forEach(password -> names.add(password.name()));
        passwords.stream().filter(password -> !password.isLiteral()).forEach(password -> names.remove(password.name()));
        return List.copyOf(names);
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
        Set<String> names = new TreeSet<>(usedInPings());
        for (String text : fileTexts()) {
            ASSIGNMENT
                    .matcher(text)
                    .results()
                    .filter(assignment ->
                            PASSWORD_NAME.matcher(assignment.group(1)).matches())
                    .forEach(assignment -> names.add(assignment.group(2)));
            URL_CREDENTIALS
                    .matcher(text)
                    .results()
                    .flatMap(credentials -> LAST_VARIABLE_AFTER_COLON
                            .matcher(credentials.group())
                            .results())
                    .forEach(password -> names.add(password.group(1)));
        }
        return names;
    }

    private List<String> usedInPings() {
        if (project.services().values().stream()
                .noneMatch(service -> service.mapping("x-skep").has(Ping.BLOCK))) {
            return List.of();
        }
        return fileTexts().stream()
                .flatMap(text -> PING_URL.matcher(text).results())
                .flatMap(url -> REFERENCE.matcher(url.group(1)).results())
                .map(reference -> reference.group(1))
                .toList();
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
        return (PASSWORD_NAME.matcher(name).matches()
                        && !HARMLESS_VALUE.matcher(value).matches())
                || URL_WITH_PASSWORD.matcher(value).find();
    }
}
