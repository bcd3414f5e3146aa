package io.skep.cli.scenarios.commands;

import io.skep.cli.Main;
import io.skep.cli.components.Components;
import io.skep.cli.connection.HostConnections;
import io.skep.cli.context.CommandContext;
import io.skep.cli.terminal.Terminal;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.Pace;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.survey.PlanRules;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A skep entry point for tests that send signals to a separate process. Its only block type, {@code nap}, sleeps during
 * apply.
 */
final class SlowApply {
    private SlowApply() {}

    public static void main(String[] args) {
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        Components components = new Components(
                List.of(new NapType()),
                List.of(new NapBlock()),
                new PlanRules(List.of(), List.of(), List.of(), List.of()),
                (_, _) -> new NoHostConnections());
        System.exit(Main.run(
                List.of(args),
                new CommandContext(System.in, out, out, Map.of(), _ -> Terminal.NONE, Pace.real(), () -> components)));
    }

    /** A step that sleeps for the given number of milliseconds. */
    record NapStep(Address address, long millis) implements Step.Harmless {
        @Override
        public Address target() {
            return address;
        }

        @Override
        public String title() {
            return "Take " + address;
        }

        @Override
        public Entries run(ApplyContext context) throws InterruptedException {
            context.sleep(Duration.ofMillis(millis));
            return Entries.NONE;
        }
    }

    private record NapType() implements ResourceType {
        @Override
        public String kind() {
            return "nap";
        }

        @Override
        public Schema schema() {
            return Schema.of(
                    Attribute.required("millis", new Type.Number(true), "How long to sleep, in milliseconds."));
        }

        @Override
        public List<String> outputNames() {
            return List.of();
        }

        @Override
        public Observed read(ReadContext context, RefreshTarget target) {
            return target.stored().isPresent()
                    ? new Observed.Present(target.stored().get(), Entries.NONE)
                    : new Observed.Absent();
        }

        @Override
        public List<Step> createSteps(Change.Create create, PlanContext context) {
            return List.of(new NapStep(
                    create.address(), Values.longOf(create.after(), "millis").orElse(0L)));
        }

        @Override
        public List<Step> updateSteps(Change.Update update, PlanContext context) {
            return List.of();
        }

        @Override
        public List<Step> deleteSteps(Change.Delete delete, PlanContext context) {
            return List.of();
        }

        @Override
        public Map<String, Class<? extends Step>> stepClasses() {
            return Map.of("TakeNap", NapStep.class);
        }
    }

    private record NapBlock() implements BlockType {
        @Override
        public String name() {
            return "nap";
        }

        @Override
        public boolean hasLabel() {
            return true;
        }

        @Override
        public Schema schema() {
            return new NapType().schema();
        }

        @Override
        public List<String> outputs() {
            return List.of();
        }

        @Override
        public List<Resource> resources(EvaluatedBlock block) {
            return List.of(new Resource(
                    block.address(),
                    block.body(),
                    block.dependencies(),
                    block.range().toString()));
        }
    }

    private static final class NoHostConnections implements HostConnections {
        @Override
        public ReadOnlyConnection connectReadOnly(Address host, Entries outputs) {
            throw new IllegalStateException("there is no host");
        }

        @Override
        public Connection connect(Address host, Entries outputs) {
            throw new IllegalStateException("there is no host");
        }

        @Override
        public void close() {}
    }
}
