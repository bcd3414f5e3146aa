package io.skep.drivers.generic.sshconfig;

import io.skep.plans.failure.UserError;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Recognizes {@code ProxyCommand ssh -W %h:%p HOST}, the older spelling of {@code ProxyJump}. skep runs no other proxy command. */
final class ProxyCommand {

    private ProxyCommand() {}

    /** The jump that the line stands for. Any other command is a {@link UserError}. */
    static SshDestination jump(SshConfigLine line, Map<Character, String> tokens) {
        Iterator<String> words =
                line.words().stream().dropWhile("exec"::equals).toList().iterator();
        if (!next(words, line).matches("(.*/)?ssh")) {
            throw unsupported(line);
        }
        boolean forwards = false;
        Optional<SshDestination> jump = Optional.empty();
        Optional<String> user = Optional.empty();
        Optional<Integer> port = Optional.empty();
        while (words.hasNext()) {
            String word = words.next();
            if (word.matches("-[qaxAT]*W")) {
                forwards = List.of("%h:%p", "[%h]:%p").contains(next(words, line));
            } else if (word.equals("-l")) {
                user = Optional.of(TokenExpansion.expanded(next(words, line), tokens, line.place()));
            } else if (word.equals("-p")) {
                port = Optional.of(SshHostConfig.port(next(words, line), line.place()));
            } else if (!word.startsWith("-") && jump.isEmpty()) {
                jump = Optional.of(SshDestination.of(TokenExpansion.expanded(word, tokens, line.place()), line.place()));
            } else if (!word.matches("-[qaxAT]+")) {
                throw unsupported(line);
            }
        }
        if (!forwards || jump.isEmpty()) {
            throw unsupported(line);
        }
        return new SshDestination(jump.get().host(), user.or(jump.get()::user), port.or(jump.get()::port));
    }

    private static String next(Iterator<String> words, SshConfigLine line) {
        if (!words.hasNext()) {
            throw unsupported(line);
        }
        return words.next();
    }

    private static UserError unsupported(SshConfigLine line) {
        return new UserError(line.place() + ": skep does not run a ProxyCommand other than ssh -W %h:%p HOST; use"
                + " ProxyJump, or a jump block in the driver block");
    }
}
