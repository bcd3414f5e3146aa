package io.skep.drivers.generic.sshconfig;

import io.skep.plans.failure.UserError;
import io.skep.plans.local.LocalDirectory;
import io.skep.plans.remote.HostPatterns;
import io.skep.plans.text.UserFiles;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Reads an OpenSSH configuration for one host, from top to bottom. For each keyword the first applicable line wins,
 * except for cumulative keywords such as {@code IdentityFile}.
 *
 * <p>An unsupported directive that would change how the host is reached is an error if it applies to the host.
 */
final class SshConfigReader {

    private static final int MAX_INCLUDE_DEPTH = 16;
    private static final Set<String> CUMULATIVE_KEYWORDS = Set.of("identityfile", "certificatefile");
    private static final Set<String> UNSUPPORTED_KEYWORDS = Set.of("bindaddress", "bindinterface");

    /** The keywords that affect where and how skep logs in. */
    private static final Set<String> RELEVANT_KEYWORDS = Set.of(
            "hostname",
            "user",
            "port",
            "identityfile",
            "certificatefile",
            "identityagent",
            "identitiesonly",
            "proxy",
            "userknownhostsfile",
            "globalknownhostsfile",
            "hostkeyalias");

    private final SshDestination destination;
    private final LocalUser localUser;
    private final Map<String, List<SshConfigLine>> linesByKeyword = new TreeMap<>();
    private boolean finalPassRequested;
    private boolean finalPass;

    private SshConfigReader(SshDestination destination, LocalUser localUser) {
        this.destination = destination;
        this.localUser = localUser;
        destination.user().ifPresent(user -> addLine(new SshConfigLine(destination.host(), "user", List.of(user))));
        destination
                .port()
                .ifPresent(port -> addLine(new SshConfigLine(destination.host(), "port", List.of(port.toString()))));
    }

    /**
     * Returns the lines that apply to a host, by keyword. A user or port in {@code destination} takes precedence, as on
     * ssh's command line. {@code name} identifies the text in error messages.
     */
    static Map<String, List<SshConfigLine>> readForHost(
            String name, String text, SshDestination destination, LocalUser localUser) {
        SshConfigReader reader = new SshConfigReader(destination, localUser);
        reader.read(name, text, 0, Optional.empty());
        if (reader.canonicalizes() || reader.finalPassRequested) {
            // The second pass can no longer change the host name.
            reader.addLine(new SshConfigLine(name, "hostname", List.of("%h")));
            reader.finalPass = true;
            reader.read(name, text, 0, Optional.empty());
        }
        return reader.linesByKeyword;
    }

    /**
     * Collects the applicable lines of one file.
     *
     * @param enclosingUnknownMatch the enclosing {@code Match} line, if it is unknown whether that line applies
     */
    private void read(String name, String text, int depth, Optional<SshConfigLine> enclosingUnknownMatch) {
        boolean applies = true;
        Optional<SshConfigLine> unknownMatch = enclosingUnknownMatch;
        for (SshConfigLine line : SshConfigLine.parseAll(name, text)) {
            if (line.keyword().equals("host")) {
                applies = new HostPatterns(line.args())
                        .matchesHost(finalPass ? currentConfig().hostName() : destination.host());
                unknownMatch = enclosingUnknownMatch;
            } else if (line.keyword().equals("match")) {
                MatchLine.MatchOutcome result = match(MatchLine.parse(line));
                applies = result != MatchLine.MatchOutcome.NO;
                unknownMatch = result == MatchLine.MatchOutcome.UNKNOWN ? Optional.of(line) : enclosingUnknownMatch;
            } else if (applies && line.keyword().equals("include")) {
                for (String arg : line.args()) {
                    include(arg, line.location(), depth + 1, unknownMatch);
                }
            } else if (applies && unknownMatch.isPresent()) {
                rejectIfEffective(line, unknownMatch.get());
            } else if (applies) {
                addLine(line);
            }
        }
    }

    /** Returns whether CanonicalizeHostname requires a second pass. Fails if the name would depend on a DNS lookup. */
    private boolean canonicalizes() {
        List<SshConfigLine> lines = linesByKeyword.getOrDefault("canonicalizehostname", List.of());
        if (lines.isEmpty() || lines.getFirst().firstArg().matches("(?i)no|false")) {
            return false;
        }
        String name = currentConfig().hostName();
        int maxDots = linesByKeyword.containsKey("canonicalizemaxdots") ? Integer.MAX_VALUE : 1;
        boolean fullyQualified = name.matches("[\\d.]+|.*:.*")
                || name.chars().filter(c -> c == '.').count() > maxDots;
        if (linesByKeyword.containsKey("canonicaldomains") && !fullyQualified) {
            throw new UserError(lines.getFirst().location() + ": skep does not search CanonicalDomains for " + name
                    + ". Set address to the fully qualified name, or add a HostName for it");
        }
        return true;
    }

    private SshHostConfig currentConfig() {
        return new SshHostConfig(destination.host(), localUser, linesByKeyword);
    }

    private MatchLine.MatchOutcome match(MatchLine line) {
        finalPassRequested |= line.requestsFinalPass();
        SshHostConfig config = currentConfig();
        Map<String, String> subjects = Map.of(
                "host", config.hostName(),
                "originalhost", destination.host(),
                "user", config.user(),
                "localuser", localUser.name(),
                "tagged",
                        linesByKeyword.containsKey("tag")
                                ? linesByKeyword.get("tag").getFirst().firstArg()
                                : "");
        return line.evaluate(subjects, finalPass);
    }

    /**
     * Fails if the line would take effect under a {@code Match} that skep cannot evaluate. Loading a topology must not
     * run commands, so {@code Match exec} is acceptable only where its result changes nothing.
     */
    private void rejectIfEffective(SshConfigLine line, SshConfigLine match) {
        String key = lookupKey(line);
        if (RELEVANT_KEYWORDS.contains(key)
                && (CUMULATIVE_KEYWORDS.contains(key) || !linesByKeyword.containsKey(key))) {
            throw new UserError(match.location() + ": skep does not evaluate Match " + String.join(" ", match.args())
                    + ", which decides whether " + line.keyword() + " (" + line.location() + ") applies to "
                    + destination.host() + ". Exclude the host, as in Match !originalhost " + destination.host()
                    + " ..., and move its settings to a Host block");
        }
    }

    private void include(String arg, String location, int depth, Optional<SshConfigLine> enclosingUnknownMatch) {
        String path = localUser.expandTilde(arg, location);
        Path absolutePath = path.startsWith("/")
                ? Path.of(path)
                : localUser.home().resolve(".ssh").resolve(path);
        for (Path file : expand(absolutePath.normalize())) {
            if (depth > MAX_INCLUDE_DEPTH) {
                throw new UserError("Include is nested more than " + MAX_INCLUDE_DEPTH + " levels deep at " + file
                        + ". Check whether the file includes itself");
            }
            read(file.toString(), readFile(file), depth, enclosingUnknownMatch);
        }
    }

    /**
     * Returns the key under which a line is collected. ProxyJump and ProxyCommand share a key because the first one
     * excludes the other.
     */
    private static String lookupKey(SshConfigLine line) {
        return List.of("proxyjump", "proxycommand").contains(line.keyword()) ? "proxy" : line.keyword();
    }

    private void addLine(SshConfigLine line) {
        String keyword = line.keyword();
        if (UNSUPPORTED_KEYWORDS.contains(keyword)
                && !linesByKeyword.containsKey(keyword)
                && !List.of("no", "none").contains(line.firstArg())) {
            throw new UserError(line.location() + ": skep does not support " + keyword
                    + ". Remove ssh_config and put the connection" + " settings in the driver block");
        }
        List<SshConfigLine> lines = linesByKeyword.computeIfAbsent(lookupKey(line), _ -> new ArrayList<>());
        if (lines.isEmpty() || CUMULATIVE_KEYWORDS.contains(keyword)) {
            lines.add(line);
        }
    }

    static String readFile(Path file) {
        try {
            return UserFiles.readText(file);
        } catch (NoSuchFileException e) {
            throw new UserError("File " + file + " does not exist", e);
        } catch (CharacterCodingException e) {
            throw new UserError(file + " is not UTF-8 or UTF-16 text", e);
        } catch (IOException e) {
            throw new UserError("Cannot read " + file + ": " + UserFiles.reason(e), e);
        }
    }

    /** Returns the files, if any, that match an {@code Include} path, sorted. Its wildcards do not match hidden files. */
    private static List<Path> expand(Path path) {
        Path root = path.getRoot();
        List<Path> matches = root == null ? List.of() : List.of(root);
        for (Path segment : path) {
            List<Path> next = new ArrayList<>();
            matches.forEach(directory -> next.addAll(expandSegment(directory, segment.toString())));
            matches = next;
        }
        return matches.stream().filter(Files::isRegularFile).toList();
    }

    private static List<Path> expandSegment(Path directory, String segment) {
        if (segment.indexOf('*') < 0 && segment.indexOf('?') < 0) {
            Path child = directory.resolve(segment);
            return Files.exists(child) ? List.of(child) : List.of();
        }
        return LocalDirectory.list(directory).stream()
                .filter(entry -> matchesName(segment, String.valueOf(entry.getFileName())))
                .toList();
    }

    private static boolean matchesName(String pattern, String name) {
        return HostPatterns.matches(pattern, name) && (pattern.startsWith(".") || !name.startsWith("."));
    }

    /** The criteria of a {@code Match} line. */
    private record MatchLine(List<Criterion> criteria) {

        /** Whether a block applies. It is unknown if that depends on a criterion that skep does not evaluate, such as {@code exec}. */
        enum MatchOutcome {
            YES,
            NO,
            UNKNOWN
        }

        /** One criterion; {@code argument} is empty for those that take none. */
        record Criterion(String name, boolean negated, String argument) {}

        private static final Set<String> WITHOUT_ARGUMENT = Set.of("all", "canonical", "final");

        static MatchLine parse(SshConfigLine line) {
            List<Criterion> criteria = new ArrayList<>();
            Iterator<String> args = line.args().iterator();
            while (args.hasNext()) {
                String[] parts = args.next().split("=", 2);
                boolean negated = parts[0].startsWith("!");
                String name = parts[0].substring(negated ? 1 : 0).toLowerCase(Locale.ROOT);
                String argument = parts.length > 1 ? parts[1] : "";
                if (parts.length == 1 && !WITHOUT_ARGUMENT.contains(name)) {
                    if (!args.hasNext()) {
                        throw new UserError(line.location() + ": Match " + name + " requires an argument");
                    }
                    argument = args.next();
                }
                criteria.add(new Criterion(name, negated, argument));
            }
            if (criteria.isEmpty()) {
                throw new UserError(line.location() + ": Match requires a criterion");
            }
            return new MatchLine(criteria);
        }

        /** Returns whether this line makes ssh read the configuration a second time. */
        boolean requestsFinalPass() {
            return criteria.stream().anyMatch(criterion -> criterion.name().equals("final"));
        }

        /**
         * Evaluates all criteria.
         *
         * @param subjects the value to match against the patterns of each criterion, by criterion name
         */
        MatchOutcome evaluate(Map<String, String> subjects, boolean finalPass) {
            MatchOutcome result = MatchOutcome.YES;
            for (Criterion criterion : criteria) {
                Optional<Boolean> matched = evaluateCriterion(criterion, subjects, finalPass);
                if (matched.isEmpty()) {
                    result = MatchOutcome.UNKNOWN;
                } else if (matched.get() == criterion.negated()) {
                    return MatchOutcome.NO;
                }
            }
            return result;
        }

        private static Optional<Boolean> evaluateCriterion(
                Criterion criterion, Map<String, String> subjects, boolean finalPass) {
            if (WITHOUT_ARGUMENT.contains(criterion.name())) {
                return Optional.of(finalPass || criterion.name().equals("all"));
            }
            boolean ignoreCase = criterion.name().endsWith("host");
            String patterns = ignoreCase ? criterion.argument().toLowerCase(Locale.ROOT) : criterion.argument();
            return Optional.ofNullable(subjects.get(criterion.name()))
                    .map(subject -> ignoreCase ? subject.toLowerCase(Locale.ROOT) : subject)
                    .map(new HostPatterns(List.of(patterns.split(",", -1)))::matchesHost);
        }
    }
}
