package io.skep.drivers.generic.sshconfig;

import io.skep.plans.failure.UserError;
import io.skep.plans.text.UserFiles;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Reads a configuration for one host, from the top down: of each keyword the first line that applies counts, except for those that add up.
 * What would change how a host is reached and is not understood here is refused where it applies.
 */
final class SshConfigReader {

    private static final int DEEPEST = 16;
    private static final Set<String> ADDING = Set.of("identityfile", "certificatefile");
    private static final Set<String> REFUSED = Set.of("bindaddress", "bindinterface");

    /** The keywords that affect where and how skep logs in. */
    private static final Set<String> USED = Set.of(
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

    private final SshDestination typed;
    private final LocalUser person;
    private final Map<String, List<SshConfigLine>> found = new TreeMap<>();
    private boolean finalPassRequested;
    private boolean finalPass;

    private SshConfigReader(SshDestination typed, LocalUser person) {
        this.typed = typed;
        this.person = person;
        typed.user().ifPresent(user -> note(new SshConfigLine(typed.host(), "user", List.of(user))));
        typed.port().ifPresent(port -> note(new SshConfigLine(typed.host(), "port", List.of(port.toString()))));
    }

    /** The lines that apply to a host, by their keywords. A user or port of {@code typed} takes precedence, as on ssh's command line. */
    static Map<String, List<SshConfigLine>> of(Path file, SshDestination typed, LocalUser person) {
        return of(file.toString(), content(file), typed, person);
    }

    /** The same for a text that is in no file. */
    static Map<String, List<SshConfigLine>> of(String name, String text, SshDestination typed, LocalUser person) {
        SshConfigReader reading = new SshConfigReader(typed, person);
        reading.read(name, text, 0, Optional.empty());
        if (reading.canonicalizes() || reading.finalPassRequested) {
            // The second pass cannot change the host name any more.
            reading.note(new SshConfigLine(name, "hostname", List.of("%h")));
            reading.finalPass = true;
            reading.read(name, text, 0, Optional.empty());
        }
        return reading.found;
    }

    /** @param undecided the enclosing {@code Match} line, if it is unknown whether that applies */
    private void read(String name, String text, int depth, Optional<SshConfigLine> undecided) {
        boolean applies = true;
        Optional<SshConfigLine> doubt = undecided;
        for (SshConfigLine line : SshConfigLine.of(name, text)) {
            if (line.keyword().equals("host")) {
                applies = new HostPatterns(line.words()).match(finalPass ? soFar().hostName() : typed.host());
                doubt = undecided;
            } else if (line.keyword().equals("match")) {
                MatchLine.Result result = match(MatchLine.of(line));
                applies = result != MatchLine.Result.NO;
                doubt = result == MatchLine.Result.UNKNOWN ? Optional.of(line) : undecided;
            } else if (applies && line.keyword().equals("include")) {
                for (String word : line.words()) {
                    include(word, line.place(), depth + 1, doubt);
                }
            } else if (applies && doubt.isPresent()) {
                refuseIfItMatters(line, doubt.get());
            } else if (applies) {
                note(line);
            }
        }
    }

    /** Whether CanonicalizeHostname asks for a second pass. Fails if the name would depend on a DNS lookup. */
    private boolean canonicalizes() {
        List<SshConfigLine> lines = found.getOrDefault("canonicalizehostname", List.of());
        if (lines.isEmpty() || lines.getFirst().word().matches("(?i)no|false")) {
            return false;
        }
        String name = soFar().hostName();
        int mostDots = found.containsKey("canonicalizemaxdots") ? Integer.MAX_VALUE : 1;
        boolean complete = name.matches("[\\d.]+|.*:.*")
                || name.chars().filter(letter -> letter == '.').count() > mostDots;
        if (found.containsKey("canonicaldomains") && !complete) {
            throw new UserError(lines.getFirst().place() + ": skep does not search CanonicalDomains for " + name
                    + "; write its full name in address, or give it a HostName");
        }
        return true;
    }

    private SshHostConfig soFar() {
        return new SshHostConfig(typed.host(), person, found);
    }

    private MatchLine.Result match(MatchLine line) {
        finalPassRequested |= line.requestsFinalPass();
        SshHostConfig known = soFar();
        Map<String, String> subjects = Map.of(
                "host", known.hostName(),
                "originalhost", typed.host(),
                "user", known.user(),
                "localuser", person.name(),
                "tagged", found.containsKey("tag") ? found.get("tag").getFirst().word() : "");
        return line.evaluate(subjects, finalPass);
    }

    /** Reading a topology must not run commands, so {@code Match exec} is acceptable only where its result changes nothing. */
    private void refuseIfItMatters(SshConfigLine line, SshConfigLine match) {
        String slot = slot(line);
        if (USED.contains(slot) && (ADDING.contains(slot) || !found.containsKey(slot))) {
            throw new UserError(match.place() + ": skep does not evaluate Match " + String.join(" ", match.words())
                    + ", which decides whether " + line.keyword() + " (" + line.place() + ") applies to "
                    + typed.host() + "; exclude the host, as in Match !originalhost " + typed.host()
                    + " ..., and put what it needs into a Host block");
        }
    }

    private void include(String word, String place, int depth, Optional<SshConfigLine> undecided) {
        String path = person.withoutTilde(word, place);
        Path whole = path.startsWith("/")
                ? Path.of(path)
                : person.home().resolve(".ssh").resolve(path);
        for (Path file : IncludedFiles.of(whole.normalize())) {
            if (depth > DEEPEST) {
                throw new UserError(file + " is included in more than " + DEEPEST + " files, perhaps by itself");
            }
            read(file.toString(), content(file), depth, undecided);
        }
    }

    /** Of ProxyJump and ProxyCommand, the first one excludes the other. */
    private static String slot(SshConfigLine line) {
        return List.of("proxyjump", "proxycommand").contains(line.keyword()) ? "proxy" : line.keyword();
    }

    private void note(SshConfigLine line) {
        String keyword = line.keyword();
        if (REFUSED.contains(keyword)
                && !found.containsKey(keyword)
                && !List.of("no", "none").contains(line.word())) {
            throw new UserError(line.place() + ": " + keyword + " is not understood here; write what it is for in the"
                    + " driver block, and leave out ssh_config");
        }
        List<SshConfigLine> known = found.computeIfAbsent(slot(line), _ -> new ArrayList<>());
        if (known.isEmpty() || ADDING.contains(keyword)) {
            known.add(line);
        }
    }

    private static String content(Path file) {
        try {
            return UserFiles.text(file);
        } catch (NoSuchFileException none) {
            throw new UserError("There is no file " + file, none);
        } catch (CharacterCodingException binary) {
            throw new UserError(file + " is not UTF-8 or UTF-16 text", binary);
        } catch (IOException failed) {
            throw new UserError("Cannot read " + file + ": " + failed.getMessage(), failed);
        }
    }
}
