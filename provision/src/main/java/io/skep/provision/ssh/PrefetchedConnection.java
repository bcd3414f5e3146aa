package io.skep.provision.ssh;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.RemoteStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A connection that answers some reads from the output of one command that ran them all. */
record PrefetchedConnection(ReadOnlyConnection host, Map<String, Answer> answersByScript)
        implements ReadOnlyConnection {

    /** The result of one script. The output has one character for each byte. */
    record Answer(int exitCode, String rawOutput, String stderr) {

        byte[] bytes() {
            return rawOutput.getBytes(StandardCharsets.ISO_8859_1);
        }
    }

    /** Runs the reads in order, in one command. If that command is cut short, the remaining reads are not cached. */
    static PrefetchedConnection of(
            ReadOnlyConnection host, DetachedRun.Shell runner, List<Command> queries, List<String> paths)
            throws RemoteException, InterruptedException {
        List<String> scripts = new ArrayList<>();
        Duration timeout = Duration.ofMinutes(1);
        for (Command query : queries) {
            if (query.mutates() || query.input().isPresent()) {
                throw new IllegalArgumentException("not a read-only command without input: " + query);
            }
            scripts.add(query.line());
            timeout = query.timeout().compareTo(timeout) > 0 ? query.timeout() : timeout;
        }
        paths.forEach(path -> scripts.add(FileScripts.read(path)));
        // No file or output can contain a random boundary, and the host needs no temporary file.
        String boundary = "skep-" + UUID.randomUUID();
        String script = LocalEngine.SELECT_SCRIPT + "\nfor script in " + Command.quoteAll(scripts)
                + "; do\nsh -c \"$script\" < /dev/null\nprintf '%s%03d' " + boundary + " \"$?\"\nprintf %s " + boundary
                + " >&2\ndone";
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        CommandResult result =
                runner.run("read " + queries.size() + " facts and " + paths.size() + " files", script, out, timeout);
        return new PrefetchedConnection(
                host, split(scripts, boundary, out.toString(StandardCharsets.ISO_8859_1), result.stderr()));
    }

    private static Map<String, Answer> split(List<String> scripts, String boundary, String stdout, String stderr) {
        Matcher end = Pattern.compile(boundary + "([0-9]{3})").matcher(stdout);
        String[] errors = stderr.split(boundary, -1);
        Map<String, Answer> answers = new HashMap<>();
        int start = 0;
        for (int index = 0; index < scripts.size() && index < errors.length - 1 && end.find(); index++) {
            answers.put(
                    scripts.get(index),
                    new Answer(Integer.parseInt(end.group(1)), stdout.substring(start, end.start()), errors[index]));
            start = end.end();
        }
        return answers;
    }

    @Override
    public CommandResult query(Command command) throws RemoteException, InterruptedException {
        Answer answer = command.mutates() || command.input().isPresent() ? null : answersByScript.get(command.line());
        return answer == null
                ? host.query(command)
                : new CommandResult(
                        answer.exitCode(), new String(answer.bytes(), StandardCharsets.UTF_8), answer.stderr());
    }

    @Override
    public Optional<byte[]> download(String path) throws RemoteException, InterruptedException {
        Answer answer = answersByScript.get(FileScripts.read(path));
        if (answer != null && answer.exitCode() == FileScripts.EXIT_NOT_FOUND) {
            return Optional.empty();
        }
        // A failed read is repeated, and then reported, by the host's connection.
        return answer != null && answer.exitCode() == 0 ? Optional.of(answer.bytes()) : host.download(path);
    }

    @Override
    public RemoteStream dial(String socketPath) throws RemoteException, InterruptedException {
        return host.dial(socketPath);
    }
}
