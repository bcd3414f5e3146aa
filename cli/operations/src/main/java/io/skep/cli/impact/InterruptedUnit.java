package io.skep.cli.impact;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.plan.PlanIndex;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.setting.ChangeSetting;
import io.skep.provision.setting.core.SettingControls;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A unit that a host setting may stop or restart on a host that is in use. The engine's units are not among them.
 *
 * @param stops true if the unit may stay down, and false if it restarts
 * @param description what the running unit says that it is, such as a floating address; empty if unknown or sensitive
 * @param newDescription the description after a restart, if it changes; otherwise empty
 */
public record InterruptedUnit(Address host, String name, boolean stops, String description, String newDescription) {
    private static final String DESCRIPTION = "Description=";
    private static final String CONTENT = "content";

    static List<InterruptedUnit> of(PlanIndex index) {
        return index.plan().steps().stream()
                .flatMap(planned -> planned.step() instanceof ChangeSetting step && step.rolling()
                        ? Stream.concat(ownUnit(step, index).stream(), notifiedUnits(step))
                        : Stream.empty())
                .distinct()
                .sorted(Comparator.comparing(InterruptedUnit::name).thenComparing(InterruptedUnit::host))
                .toList();
    }

    /** Returns the unit of a {@code unit} block, unless the step only starts it or changes what happens at boot. */
    private static Optional<InterruptedUnit> ownUnit(ChangeSetting step, PlanIndex index) {
        Entries before = index.before(step.address());
        if (!step.address().is(Kinds.UNIT) || !Values.boolOf(before, "running").orElse(false)) {
            return Optional.empty();
        }
        String description = descriptionOf(before);
        if (step.remove() || !Values.boolOf(step.spec(), "running").orElse(true)) {
            return Optional.of(new InterruptedUnit(
                    step.target(), step.subject(), /* stops= */ true, description, /* newDescription= */ ""));
        }
        if (!changesContent(index.change(step.address()))) {
            return Optional.empty();
        }
        String after = descriptionOf(step.spec());
        return Optional.of(new InterruptedUnit(
                step.target(),
                step.subject(),
                /* stops= */ false,
                description,
                after.equals(description) ? "" : after));
    }

    private static boolean changesContent(Change change) {
        return change instanceof Change.Update update
                && update.differences().stream()
                        .anyMatch(difference -> difference.path().equals(CONTENT));
    }

    private static Stream<InterruptedUnit> notifiedUnits(ChangeSetting step) {
        return SettingControls.of(step.spec()).restart().known().stream()
                .filter(name -> !SettingControls.isEngineUnit(name))
                .map(name -> new InterruptedUnit(
                        step.target(),
                        SettingControls.unit(name),
                        /* stops= */ false,
                        /* description= */ "",
                        /* newDescription= */ ""));
    }

    private static String descriptionOf(Entries unit) {
        if (!(unit.get(CONTENT) instanceof Value.Text(String content))) {
            return "";
        }
        return content.lines()
                .filter(line -> line.startsWith(DESCRIPTION))
                .map(line -> line.substring(DESCRIPTION.length()).strip())
                .findFirst()
                .orElse("");
    }
}
