package io.skep.cli.idle;

import io.skep.cli.Main;
import io.skep.cli.components.Components;
import io.skep.cli.context.CommandContext;
import io.skep.cli.terminal.Terminal;
import io.skep.plans.apply.Pace;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.survey.PlanRules;
import java.io.PrintWriter;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A variant of skep's command line in which every step is an {@link IdleStep}. It reads the configuration, refreshes,
 * plans, prints, journals and stores the state as usual, but creates nothing, like Terraform with {@code
 * terraform_data}.
 *
 * <p>{@code bench/bookkeeping.sh} starts it instead of {@link Main}. It can only create a fleet, not change or destroy
 * one.
 */
public final class IdleSkep {
    private IdleSkep() {}

    public static void main(String[] args) {
        System.setProperty("picocli.disable.closures", "true");
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
        System.exit(Main.run(
                List.of(args),
                new CommandContext(
                        System.in, out, err, System.getenv(), Terminal::detect, Pace.real(), IdleSkep::components)));
    }

    static Components components() {
        Components real = Components.real();
        return new Components(
                real.resourceTypes().stream().map(IdleSkep::withIdleSteps).toList(),
                real.blocks(),
                new PlanRules(
                        real.rules().ordering().stream()
                                .<OrderRule>map(IdleRule::new)
                                .toList(),
                        List.of(),
                        List.of(),
                        List.of()),
                real.connectionFactory());
    }

    private static ResourceType withIdleSteps(ResourceType type) {
        InvocationHandler handler = (_, method, arguments) -> switch (method.getName()) {
            case "createSteps", "updateSteps", "deleteSteps" ->
                ((List<?>) method.invoke(type, arguments))
                        .stream().map(step -> new IdleStep((Step) step)).toList();
            case "stepClasses" -> stepClasses(type);
            default -> method.invoke(type, arguments);
        };
        return (ResourceType)
                Proxy.newProxyInstance(IdleSkep.class.getClassLoader(), new Class<?>[] {ResourceType.class}, handler);
    }

    private static Map<String, Class<? extends Step>> stepClasses(ResourceType type) {
        Map<String, Class<? extends Step>> classes = new HashMap<>(type.stepClasses());
        // The name is part of each step's ID in the journal, so it is as long as the longest real step name in a fleet.
        classes.put("AnActThatDoesNone", IdleStep.class);
        return classes;
    }
}
