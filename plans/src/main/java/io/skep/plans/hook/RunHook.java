package io.skep.plans.hook;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.retry.TimeLimits;
import io.skep.plans.schema.DurationSyntax;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    private static final int EXIT_TIMED_OUT = 124;
    private static final int MAX_OUTPUT_LINES = 10;

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Run " + hook + " " + HookEvent.of(event).describe(address.label());
    }

    @Override
    public boolean isDisruptive() {
        return isFor(HookEvent.BEFORE_DRAIN);
    }

    public boolean isFor(HookEvent candidate) {
        return event.equals(candidate.keyword());
    }

    @Override
    public Entries run(ApplyContext context) throws InterruptedException {
        Entries resolved = context.resolve(spec);
        String limit = Values.textOf(resolved, HookBlock.TIMEOUT).orElseThrow();
        Duration timeout = Duration.ofNanos(DurationSyntax.nanoseconds(limit).orElseThrow());
        Deque<String> lastLines = new ArrayDeque<>();
        Consumer<String> output = line -> {
            context.progress(line);
            synchronized (lastLines) {
                lastLines.add(line);
                if (lastLines.size() > MAX_OUTPUT_LINES) {
                    lastLines.remove();
                }
            }
        };
        int exitCode;
        try {
            exitCode = resolved.get(HookBlock.LOCAL) instanceof Value.Nothing
                    ? runRemotely(context, resolved, timeout, output)
                    : runLocally(context, resolved, timeout, output);
        } catch (IOException | RemoteException e) {
            throw new UserError(hook + " could not be run for " + address.label() + ": " + e.getMessage(), e);
        }
        if (exitCode != 0) {
            synchronized (lastLines) {
                throw new UserError(hook
                        + (exitCode == EXIT_TIMED_OUT
                                ? " did not finish within " + limit
                                : " exited with status " + exitCode)
                        + " for " + address.label() + ". Fix or remove the hook."
                        + lastLines.stream().map(line -> "\n  " + line).collect(Collectors.joining()));
            }
        }
        return Entries.NONE;
    }

    private int runLocally(ApplyContext context, Entries resolved, Duration timeout, Consumer<String> output)
            throws IOException, InterruptedException {
        byte[] script = HookScript.of(environment(context, resolved), Values.textsOf(resolved, HookBlock.LOCAL));
        return new LocalProcess(
                        List.of("sh", "-s"),
                        Optional.of(context.directory()),
                        Optional.of(script),
                        TimeLimits.exactly(timeout),
                        output,
                        output)
                .run()
                .exitCode();
    }

    private int runRemotely(ApplyContext context, Entries resolved, Duration timeout, Consumer<String> output)
            throws RemoteException, InterruptedException {
        Address host = Values.textOf(resolved, HookBlock.RUN_ON)
                .map(RunHook::referencedHost)
                .orElse(address.host());
        // The host enforces the limit, so that the command also ends if skep is killed.
        Command shell = Command.mutating(
                        "timeout",
                        "-k",
                        "5",
                        String.valueOf(Math.ceilDiv(timeout.toNanos(), 1_000_000_000L)),
                        "sh",
                        "-s",
                        MARKER)
                .withInput(HookScript.of(environment(context, resolved), Values.textsOf(resolved, HookBlock.REMOTE)))
                .withTimeout(timeout.plusSeconds(30));
        return context.connect(host).run(shell, output, output);
    }

    /** Returns the host that a reference stands for. Outside modules, a reference is stored without its kind. */
    static Address referencedHost(String reference) {
        return Hooks.parseSelector(reference)
                .or(() -> Hooks.parseSelector("host." + reference))
                .orElseGet(() -> Address.of(Kinds.HOST, reference));
    }

    private Map<String, String> environment(ApplyContext context, Entries resolved) {
        Entries host = context.outputs(address.host());
        Entries node = context.outputs(address.node());
        Map<String, String> variables = new TreeMap<>();
        variables.put("SKEP_HOOK_EVENT", event);
        variables.put("SKEP_HOOK_REASON", reason);
        variables.put("SKEP_TOPOLOGY", context.ownership().topology());
        variables.put("SKEP_HOST_NAME", Values.textOf(host, "name").orElse(address.label()));
        variables.put("SKEP_HOST_ADDRESS", Values.textOf(host, "address").orElse(""));
        variables.put(
                "SKEP_HOST_PRIVATE_ADDRESS",
                Values.textOf(host, "private_address").orElse(""));
        variables.put("SKEP_NODE_ID", Values.textOf(node, "node_id").orElse(""));
        variables.put("SKEP_NODE_ROLE", Values.textOf(node, "role").orElse(""));
        Entries custom = Values.entriesOf(resolved, HookBlock.ENVIRONMENT);
        custom.entries()
                .keySet()
                .forEach(name -> Values.textOf(custom, name).ifPresent(value -> variables.put(name, value)));
        return variables;
    }
}
