package io.skep.drivers.generic.sshconfig;

import io.skep.plans.failure.UserError;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Recognizes {@code ProxyCommand ssh -W %h:%p HOST}, the older spelling of {@code ProxyJump}. skep runs no other proxy command. */
final class ProxyCommand {

    private ProxyCommand() {}

    /**
     * Returns the jump host that the line specifies.
     *
     * @throws UserError if the line is any other command
     */
    static SshDestination parseJump(SshConfigLine line, Map<Character, String> tokens) {
        Iterator<String> args =
                line.args().stream().dropWhile("exec"::equals).toList().iterator();
        if (!nextArg(args, line).matches("(.*/)?ssh")) {
            throw unsupported(line);
        }
        boolean forwards = false;
        Optional<SshDestination> jump = Optional.empty();
        Optional<String> user = Optional.empty();
        Optional<Integer> port = Optional.empty();
        while (args.hasNext()) {
            String arg = args.next();
            if (arg.matches("-[qaxAT]*W")) {
                forwards = List.of("%h:%p", "[%h]:%p").contains(nextArg(args, line));
            } else if (arg.equals("-l")) {
                user = Optional.of(TokenExpansion.expandTokens(nextArg(args, line), tokens, line.location()));
            } else if (arg.equals("-p")) {
                port = Optional.of(SshHostConfig.parsePort(nextArg(args, line), line.location()));
            } else if (!arg.startsWith("-") && jump.isEmpty()) {
                jump = Optional.of(SshDestination.parse(
                        TokenExpansion.expandTokens(arg, tokens, line.location()), line.location()));
            } else if (!arg.matches("-[qaxAT]+")) {
                throw unsupported(line);
            }
        }
        if (!forwards || jump.isEmpty()) {
            throw unsupported(line);
        }
        return new SshDestination(jump.get().host(), user.or(jump.get()::user), port.or(jump.get()::port));
    }

    private static String nextArg(Iterator<String> args, SshConfigLine line) {
        if (!args.hasNext()) {
            throw unsupported(line);
        }
        return args.next();
    }

    private static UserError unsupported(SshConfigLine line) {
        return new UserError(line.location() + ": skep does not run a ProxyCommand other than `ssh -W %h:%p HOST`. Use"
                + " ProxyJump, or add a jump block to the driver block");
    }
}
