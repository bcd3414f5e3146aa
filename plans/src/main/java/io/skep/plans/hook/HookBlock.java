package io.skep.plans.hook;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Defines the {@code hook} block. */
public final class HookBlock implements BlockType {

    static final String ON = "on";
    static final String LOCAL = "local";
    static final String REMOTE = "remote";
    static final String RUN_ON = "run_on";
    static final String HOSTS = "hosts";
    static final String ENVIRONMENT = "environment";
    static final String TIMEOUT = "timeout";

    private static final Pattern VARIABLE_NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

    static final Schema SCHEMA = Schema.of(
            Attribute.required(
                            ON,
                            new Type.ListOf(
                                    new Type.OneOf(Stream.of(HookEvent.values())
                                            .map(HookEvent::keyword)
                                            .toList()),
                                    /* ordered= */ false),
                            "When to run: after_create, after_join, before_drain or after_return.")
                    .assumedIfUnknown(),
            Attribute.optional(
                    LOCAL,
                    new Type.ListOf(new Type.Text(), /* ordered= */ true),
                    "A command to run on this machine, in the topology's directory."),
            Attribute.optional(
                    REMOTE,
                    new Type.ListOf(new Type.Text(), /* ordered= */ true),
                    "A command to run as root on the affected host."),
            Attribute.optional(
                            RUN_ON,
                            new Type.Reference(Kinds.HOST),
                            "Another host to run the remote command on, such as a load balancer.")
                    .assumedIfUnknown(),
            Attribute.optional(
                            HOSTS,
                            new Type.ListOf(new Type.Text(), /* ordered= */ false),
                            "The hosts whose events count, as addresses in quotes, such as \"host.worker\". Default: all.")
                    .assumedIfUnknown(),
            Attribute.optional(
                    ENVIRONMENT,
                    new Type.MapOf(new Type.Text(), /* shared= */ false),
                    "More environment variables. They may be sensitive."),
            Attribute.defaulted(TIMEOUT, new Type.Duration(), Values.text("5m"), "How long the command may run."));

    @Override
    public String name() {
        return HookType.KIND;
    }

    @Override
    public boolean hasLabel() {
        return true;
    }

    @Override
    public Schema schema() {
        return SCHEMA;
    }

    @Override
    public List<Resource> resources(EvaluatedBlock block) {

        validateCommand(block);
        Entries body = block.body();
        for (String attribute : List.of(ON, HOSTS, RUN_ON)) {
            if (OpaqueValues.containsSecret(body.get(attribute))) {
                report(block, attribute, "\"" + attribute + "\" is shown in plans, so it cannot be sensitive.");
            }
        }
        HookSpec spec = HookSpec.of(body);
        spec.hosts().known().stream()
                .filter(text -> Hooks.parseSelector(text).isEmpty())
                .forEach(text -> report(
                        block,
                        HOSTS,
                        "\"" + text + "\" is not the address of a host or a module. Write it as in \"host.worker\"."));
        spec.declaredEnvironment().known().entries().keySet().stream()
                .filter(name -> !VARIABLE_NAME.matcher(name).matches())
                .forEach(name -> report(
                        block, ENVIRONMENT, "\"" + name + "\" is not a valid name for an environment variable."));
        if (spec.timeout().is(Duration.ZERO)) {
            report(block, TIMEOUT, "\"timeout\" must be greater than zero.");
        }
        return List.of(block.toResource(body));
    }

    private static void validateCommand(EvaluatedBlock block) {
        List<String> commands = Stream.of(LOCAL, REMOTE)
                .filter(name -> !(block.body().get(name) instanceof Value.Nothing))
                .toList();
        if (commands.size() != 1) {
            report(block, REMOTE, "Set exactly one of \"local\" and \"remote\".");
            return;
        }
        String attribute = commands.getFirst();
        Value command = block.body().get(attribute);
        if (command instanceof Value.Items(List<Value> words) && words.isEmpty()) {
            report(block, attribute, "\"" + attribute + "\" must name a program, as in [\"./notify.sh\", \"out\"].");
        } else if (OpaqueValues.containsSecret(command)) {
            report(
                    block,
                    attribute,
                    "Other users of a machine can read a command's arguments. Pass sensitive values in \"environment\".");
        } else if (attribute.equals(LOCAL) && !(block.body().get(RUN_ON) instanceof Value.Nothing)) {
            report(block, RUN_ON, "\"run_on\" needs a \"remote\" command.");
        }
    }

    private static void report(EvaluatedBlock block, String attribute, String detail) {
        block.error(attribute, "Invalid hook", detail);
    }
}
