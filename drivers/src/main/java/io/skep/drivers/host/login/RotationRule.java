package io.skep.drivers.host.login;

import io.skep.drivers.host.BackingVm;
import io.skep.drivers.host.HostSpec;
import io.skep.drivers.warning.HostWarnings;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.local.GeneratedKeys;
import io.skep.plans.remote.Command;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Replaces the key files before any other step starts, so that new hosts get the new key and no login reads a file while it changes.
 * Also refuses a plan after which a machine would accept an old key.
 */
public final class RotationRule implements OrderRule {

    @Override
    public Stage stage() {
        return Stage.PRECAUTIONS;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        List<StepGraph.Node> rotation = graph.steps(SshKeysType.ADDRESS);
        List<Diagnostic> hazards = new ArrayList<>(
                checkUserData(context, !rotation.isEmpty()).stream().toList());
        if (rotation.isEmpty()) {
            return hazards;
        }
        graph.steps().stream()
                .filter(node -> !node.step().address().equals(SshKeysType.ADDRESS))
                .forEach(node -> graph.prefer(node, rotation.getLast()));
        List<Address> behindBastion = context.desiredAddresses(Kinds.HOST).stream()
                .filter(host -> sharesKeyWithOutsideJump(context.storedOutputs(host)))
                .filter(host -> !namesJumpKey(context.spec(host).orElseThrow()))
                .toList();
        if (!behindBastion.isEmpty()) {
            hazards.add(HostWarnings.JUMP_HOST_KEEPS_KEY
                    .about(
                            behindBastion,
                            "skep logs in to the jump host of " + Wording.list(behindBastion, 5) + " with the key that"
                                    + " this plan replaces. That machine is not in the topology, so it would go on"
                                    + " accepting the old key.")
                    .withHint("Authorize a key of your own on the jump host, set it as key in the jump block, and"
                            + " delete skep's key there."));
        }
        return hazards;
    }

    /** A rotation leaves each {@code cloud_init} as it is, because new user data would replace its VM. */
    private static Optional<Diagnostic> checkUserData(PlanContext context, boolean rotates) {
        List<String> retired = SshKeysType.retired(context.storedOutputs(SshKeysType.ADDRESS));
        if (retired.isEmpty() && !rotates) {
            return Optional.empty();
        }
        List<Address> outdated = context.desiredAddresses(Kinds.HOST).stream()
                .flatMap(host -> context.spec(host).flatMap(BackingVm::of).stream())
                .filter(vm -> vm.resources().stream()
                        .map(context::change)
                        .anyMatch(change -> change instanceof Change.Create || change instanceof Change.Replace))
                .flatMap(vm -> vm.cloudInit().stream())
                .filter(cloudInit -> context.change(cloudInit) instanceof Change.NoOp)
                .filter(cloudInit -> Values.textOf(context.storedOutputs(cloudInit), "authorized_key")
                        .filter(line -> rotates || retired.stream().anyMatch(line::contains))
                        .isPresent())
                .distinct()
                .toList();
        return outdated.isEmpty()
                ? Optional.empty()
                : Optional.of(HostWarnings.USER_DATA_HAS_OLD_KEY
                        .about(
                                outdated,
                                "This plan creates a VM from " + Wording.list(outdated, 5)
                                        + ", whose user data authorizes an SSH key that was rotated.")
                        .withHint(outdated.stream()
                                .map(cloudInit -> Command.quote("-replace=" + cloudInit))
                                .collect(Collectors.joining(" ", "Add ", "."))));
    }

    private static boolean sharesKeyWithOutsideJump(Entries outputs) {
        return outputs.get("via") instanceof Entries via && (isGenerated(via) || sharesKeyWithOutsideJump(via));
    }

    static boolean isGenerated(Entries login) {
        return Values.textOf(login, "key")
                .filter(key -> GeneratedKeys.isSshKey(Path.of(key)))
                .isPresent();
    }

    /** Returns whether the same edit gives the jump host a key of the user. */
    private static boolean namesJumpKey(Entries spec) {
        Value jump = HostSpec.Stored.of(spec).merged().get("jump");
        return Conversions.toList(jump).orElse(List.of(jump)).stream()
                .allMatch(each -> !(each instanceof Entries block)
                        || !(block.get("host") instanceof Value.Nothing)
                        || (!(block.get("key") instanceof Value.Nothing) && !isGenerated(block)));
    }
}
