package io.skep.plans.hook;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.retry.TimeLimits;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.topology.WorkspaceFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Runs a hook's command for one host. Unlike other steps, it cannot tell whether its work is done, so it runs again if its
 * host's change is resumed. It is never retried within a run.
 *
 * @param address the host or node that the event concerns
 * @param event the keyword of a {@link HookEvent}
 * @param reason why the event happens
 */
public record RunHook(Address address, Address hook, String event, String reason, Entries spec) implements Step {

    public static final String CREATE = "create";
    public static final String RESTART = "restart";
    public static final String REPLACE = "replace";
    public static final String REMOVE = "remove";
    public static final String AVAILABILITY = "availability";

    /** The last argument of the remote shell, by which a simulated host recognizes a hook. */
    public static final String MARKER = "skep-hook";

    private static final int MAX_OUTPUT_LINES = 10;

    /**
     * The node's outputs that a hook gets as environment variables. Both are empty until the host has joined the swarm.
     */
    private record HookNode(String nodeId, String role) {
        static final SpecReader<HookNode> READER = SpecReader.of(HookNode.class);
    }

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Run " + hook + " " + HookEvent.of(event).describe(address.label());
    }

    /** skep cannot know what the command does, so a hook has the effect that its event is meant for. */
    @Override
    public List<Effect> effects(PlanContext context) {
        return switch (HookEvent.of(event)) {
            case BEFORE_DRAIN -> List.of(new Effect.AnnouncesDrain(address));
            case AFTER_JOIN -> List.of(new Effect.UpdatesNode(address));
            case AFTER_RETURN -> List.of(new Effect.ReturnsNode(address));
            case AFTER_CREATE -> List.of();
        };
    }

    @Override
    public Entries run(ApplyContext context) throws InterruptedException {
        HookSpec resolved = HookSpec.of(context.resolve(spec));
        Deque<String> lastLines = new ArrayDeque<>();
        Consumer<String> output = line -> {
            context.relay(line);
            synchronized (lastLines) {
                lastLines.add(line);
                if (lastLines.size() > MAX_OUTPUT_LINES) {
                    lastLines.remove();
                }
            }
        };
        long start = System.nanoTime();
        int exitCode;
        try {
            boolean isRemote = resolved.declaredLocal() instanceof Value.Nothing;
            exitCode = isRemote ? runRemotely(context, resolved, output) : runLocally(context, resolved, output);
        } catch (IOException | RemoteException e) {
            throw new UserError(hook + " could not be run for " + address.label() + ": " + e.getMessage(), e);
        }
        if (exitCode != 0) {
            // A command can also exit with the status of a timeout by itself.
            boolean timedOut = exitCode == LocalProcess.TIMED_OUT
                    && System.nanoTime() - start >= resolved.timeout().get().toNanos();
            synchronized (lastLines) {
                throw new UserError(hook
                        + (timedOut
                                ? " did not finish within "
                                        + resolved.timeoutText().get()
                                : " exited with status " + exitCode)
                        + " for " + address.label() + ". Fix or remove the hook."
                        + lastLines.stream().map(line -> "\n  " + line).collect(Collectors.joining()));
            }
        }
        return Entries.NONE;
    }

    private int runLocally(ApplyContext context, HookSpec resolved, Consumer<String> output)
            throws IOException, InterruptedException {
        // A hook that runs skep stays in this run's workspace.
        SortedMap<String, String> variables = new TreeMap<>(environment(context, resolved));
        variables.putIfAbsent(
                WorkspaceFiles.VARIABLE,
                WorkspaceFiles.ofDataDirectory(context.dataDirectory()).workspace());
        byte[] script = script(variables, resolved.local().require());
        return new LocalProcess(
                        List.of("sh", "-s"),
                        Optional.of(context.directory()),
                        Optional.of(script),
                        TimeLimits.exactly(resolved.timeout().get()),
                        output,
                        output)
                .run()
                .exitCode();
    }

    private int runRemotely(ApplyContext context, HookSpec resolved, Consumer<String> output)
            throws RemoteException, InterruptedException {
        Address host = resolved.runOnHost().orElse(address.host());
        Duration timeout = resolved.timeout().get();
        // The host enforces the limit, so that the command also ends if skep is killed.
        Command shell = Command.mutating(
                        "timeout",
                        "-k",
                        "5",
                        String.valueOf(Math.ceilDiv(timeout.toNanos(), 1_000_000_000L)),
                        "sh",
                        "-s",
                        MARKER)
                .withInput(
                        script(environment(context, resolved), resolved.remote().require()))
                .withTimeout(timeout.plusSeconds(30));
        return context.connect(host).run(shell, output, output);
    }

    private Map<String, String> environment(ApplyContext context, HookSpec resolved) {
        HostOutputs host = HostOutputs.of(context.outputs(address.host()));
        HookNode node = HookNode.READER.read(context.outputs(address.node()));
        Map<String, String> variables = new TreeMap<>();
        variables.put("SKEP_HOOK_EVENT", event);
        variables.put("SKEP_HOOK_REASON", reason);
        variables.put("SKEP_TOPOLOGY", context.ownership().topology());
        variables.put("SKEP_HOST_NAME", host.nameOr(address));
        variables.put("SKEP_HOST_ADDRESS", host.address().orElse(""));
        variables.put("SKEP_HOST_PRIVATE_ADDRESS", host.privateAddress().orElse(""));
        variables.put("SKEP_NODE_ID", node.nodeId());
        variables.put("SKEP_NODE_ROLE", node.role());
        variables.putAll(resolved.environment().require());
        return variables;
    }

    /** Builds the script that starts a hook's command. The shell reads it from its input, which keeps values out of process lists. */
    private static byte[] script(Map<String, String> environment, List<String> command) {
        StringBuilder script = new StringBuilder();
        environment.forEach((name, value) -> script.append("export ")
                .append(Command.quote(name + "=" + value))
                .append('\n'));
        script.append("exec ").append(Command.quoteAll(command)).append(" < /dev/null\n");
        return script.toString().getBytes(StandardCharsets.UTF_8);
    }
}
