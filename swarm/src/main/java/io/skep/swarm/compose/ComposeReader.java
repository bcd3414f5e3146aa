package io.skep.swarm.compose;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.UserFiles;
import io.skep.plans.topology.Beside;
import io.skep.swarm.compose.yaml.ComposeYamlReader;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads the Compose files and env files of one stack. A file that cannot be read is reported as a diagnostic at the
 * location that references it. Not thread-safe.
 */
public final class ComposeReader {

    private static final int MAX_LISTED_LINES = 20;
    private static final Pattern LONE_CARRIAGE_RETURN = Pattern.compile("\r[^\r\n]");

    private final Set<String> warned = new TreeSet<>();
    private final Beside beside;
    private final Diagnostics problems;
    private final TreeSet<String> toldUnset = new TreeSet<>();

    private final DeployDifferences differences;

    public ComposeReader(Beside beside, Diagnostics problems, DeployDifferences differences) {
        this.beside = beside;
        this.problems = problems;
        this.differences = differences;
    }

    public DeployDifferences differences() {
        return differences;
    }

    public Diagnostics problems() {
        return problems;
    }

    /**
     * Reads a Compose file, interpolates its variables and makes its paths relative to the topology directory. Returns
     * empty if the file cannot be read.
     *
     * @param folder the directory that the file's paths are relative to
     * @param asked the location that references the file
     */
    Optional<Mapping> compose(String path, String folder, ComposeVariables variables, SourceRange asked) {
        try {
            SourceFile file = beside.document(path);
            return ComposeYamlReader.read(file, problems)
                    .map(read -> new ModelInterpolator(variables, toldUnset, problems, differences).of(read))
                    .map(new FilePaths(folder)::of);
        } catch (IOException failed) {
            unreadable(path, failed, asked);
            return Optional.empty();
        }
    }

    /** How an env file is used, which determines how it is parsed. */
    public enum EnvFormat {
        /** Variables for interpolation, such as {@code .env}. */
        INTERPOLATION,
        /** A service's {@code env_file}. */
        SERVICE,
        /** A service's {@code env_file} with {@code format: raw}. */
        RAW
    }

    /**
     * Reads the variables of an env file. Returns empty if the file cannot be read. A missing file is an error only if
     * it is required.
     *
     * @param earlier looks up the variables of the preceding env files
     */
    public Optional<EnvFile.Parsed> variables(
            String path,
            EnvFormat format,
            boolean required,
            ComposeVariables around,
            Function<String, Optional<String>> earlier,
            SourceRange asked) {
        try {
            String text = decoded(path, asked);
            Matcher carriageReturn = LONE_CARRIAGE_RETURN.matcher(text);
            if (carriageReturn.find()) {
                int line = 1
                        + (int) text.chars()
                                .limit(carriageReturn.start())
                                .filter(each -> each == '\n')
                                .count();
                warn(
                        "Unsupported line ending",
                        path,
                        Set.of(line),
                        "a carriage return without a line feed does not end the line. Save the file with LF or CRLF.",
                        asked);
            }
            EnvFile.Parsed parsed = format == EnvFormat.RAW
                    ? EnvFile.raw(text, around::text)
                    : EnvFile.read(text, around::text, earlier, around::sensitive);
            warn(
                    "Variable not set",
                    path,
                    parsed.unsetLines(),
                    "a dollar sign starts the name of a variable that is not set. To keep the dollar sign, write $$.",
                    asked);
            if (format == EnvFormat.SERVICE) {
                warn(
                        "env_file differs from docker stack deploy",
                        path,
                        parsed.interpretedLines(),
                        "skep interprets quotes, comments, spaces, colons and variables as docker compose does, while"
                                + " docker stack deploy takes them literally. To do the same, set \"format: raw\".",
                        asked);
            }
            return Optional.of(parsed);
        } catch (NoSuchFileException missing) {
            if (required) {
                unreadable(path, missing, asked);
            }
        } catch (IOException failed) {
            unreadable(path, failed, asked);
        } catch (Interpolation.Wrong wrong) {
            Diagnostic error = Diagnostic.error("Invalid env file", path + ": " + wrong.words(), asked);
            problems.add(
                    format == EnvFormat.SERVICE
                            ? error.withHint(
                                    "To take every line literally, as docker stack deploy does, set \"format: raw\".")
                            : error);
        }
        return Optional.empty();
    }

    private String decoded(String path, SourceRange asked) throws IOException {
        byte[] bytes = beside.bytes(path);
        try {
            return UserFiles.decode(bytes);
        } catch (UserFiles.NotText invalid) {
            warn(
                    "File is not UTF-8",
                    path,
                    Set.of(invalid.line()),
                    "bytes that are not valid UTF-8 are replaced. Save the file as UTF-8.",
                    asked);
            return UserFiles.decodeLeniently(bytes);
        }
    }

    /** Warns once per file. The message has line numbers only, because the lines may hold passwords. */
    private void warn(String summary, String path, Set<Integer> lines, String detail, SourceRange asked) {
        if (!lines.isEmpty() && warned.add(summary + ":" + path)) {
            String numbers =
                    lines.stream().limit(MAX_LISTED_LINES).map(String::valueOf).collect(Collectors.joining(", "));
            String more = lines.size() > MAX_LISTED_LINES ? " and more" : "";
            problems.add(Diagnostic.warning(
                    summary,
                    path + (lines.size() == 1 ? ", line " : ", lines ") + numbers + more + ": " + detail,
                    asked));
        }
    }

    /**
     * Returns the variables extended by those of the {@code .env} file in a directory, which have the lowest
     * precedence.
     */
    public ComposeVariables withDotEnv(ComposeVariables variables, String folder, SourceRange asked) {
        return variables.under(fileVariables(new FilePaths(folder).of(".env"), false, variables, asked));
    }

    /** Reads the variables of an env file, each with the information needed to read its value again during apply. */
    Map<String, FileVariable> fileVariables(String path, boolean required, ComposeVariables around, SourceRange asked) {
        Map<String, FileVariable> found = new TreeMap<>();
        variables(path, EnvFormat.INTERPOLATION, required, around, _ -> Optional.empty(), asked)
                .ifPresent(read -> bytes(path, asked).ifPresent(bytes -> {
                    String text = UserFiles.decodeLeniently(bytes);
                    read.variables()
                            .forEach((name, value) -> found.put(
                                    name,
                                    new FileVariable(
                                            path,
                                            text,
                                            name,
                                            value,
                                            Optional.ofNullable(read.derived().get(name)))));
                }));
        return found;
    }

    /** Returns the content of a file, or reports an error and returns empty if it cannot be read. */
    public Optional<byte[]> bytes(String path, SourceRange asked) {
        try {
            return Optional.of(beside.bytes(path));
        } catch (IOException failed) {
            unreadable(path, failed, asked);
            return Optional.empty();
        }
    }

    private void unreadable(String path, IOException why, SourceRange asked) {
        String detail = switch (why) {
            case NoSuchFileException _ -> "File " + path + " does not exist.";
            case UserFiles.NotText invalid -> "File " + path + " is not valid UTF-8: " + invalid.getMessage() + ".";
            default -> "Failed to read " + path + ": " + UserFiles.reason(why) + ".";
        };
        problems.error("Cannot read file", detail, asked);
    }
}
