package io.skep.cli.command.state;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.context.Workspaces;
import io.skep.cli.operation.StateUpdate;
import io.skep.cli.session.ChildCommand;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.view.plan.json.PlanJsonValues;
import io.skep.cli.warning.WarningLine;
import io.skep.plans.core.config.files.TerraformRoot;
import io.skep.plans.core.keys.PulledState;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.state.State;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.failure.UserError;
import io.skep.plans.provider.terraform.TakeoverRecord;
import io.skep.plans.provider.terraform.TerraformExport;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.warning.ProviderWarnings;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints the whole state as one JSON document. */
@Command(
        name = "pull",
        description = {
            "Print the state as a JSON document.",
            "skep state push reads this format. Sensitive values appear only as salted hashes, and generated keys are encrypted. The secrets of providers' resources appear in full."
        },
        footer = {"  skep state pull", "  skep state pull -terraform"})
public final class StatePullCommand extends ChildCommand {
    @Option(
            names = "--terraform",
            description = "Print only the providers' objects and the outputs, as a state of Terraform or OpenTofu.")
    private boolean terraform;

    @Override
    public Integer call() {
        BackendStateStore store = skep().store();
        State state = store.load().orElseThrow(StateUpdate::noStateError);
        store.warnings().forEach(warning -> err().println(WarningLine.of(warning)));
        skep().context().dataOut().print(terraform ? forTerraform(state) : forSkep(state, store));
        out().flush();
        Workspaces.warnOfOthers(skep(), List.of(), "state pull");
        return ExitCode.SUCCESS.number();
    }

    private static String forSkep(State state, BackendStateStore store) {
        String snapshot = new String(store.codec().withoutEncryption().snapshot(state), StandardCharsets.UTF_8);
        return new PulledState(snapshot, store.keys().flatMap(keys -> keys.export(state))).text();
    }

    private String forTerraform(State state) {
        state.resources().values().stream()
                .filter(stored -> Kinds.isProviderResource(stored.address().kind()) && stored.mayBeOrphan())
                .forEach(stored -> warnOfExport(
                        stored.address() + " is left out. Its creation was interrupted, so it may exist."));
        Optional<TakeoverRecord> origin = TakeoverRecord.read(skep().dataDirectory(), state);
        if (origin.isEmpty() && TerraformRoot.isEnabledIn(skep().directory())) {
            warnOfExport("This state has a new lineage, so `tofu state push` needs -force to replace an earlier one."
                    + " To continue the lineage that was taken over, copy "
                    + skep().directory().relativize(skep().dataDirectory().resolve(TakeoverRecord.FILE))
                    + " from the machine that ran `skep adopt`.");
        }
        TerraformExport export = new TerraformExport(state, origin);
        return JsonWriter.toJson(PlanJsonValues.known(export.document(revealedOutputs(state)))) + "\n";
    }

    private void warnOfExport(String detail) {
        err().println(WarningLine.of(ProviderWarnings.TERRAFORM_EXPORT_INCOMPLETE.of(detail)));
    }

    /**
     * Returns the outputs with their secrets in clear, as Terraform's state holds them. The topology is read only if an
     * output has a secret or an unknown part. An output that cannot be computed is left out with a warning.
     */
    private SortedMap<String, Value> revealedOutputs(State state) {
        SortedMap<String, Value> outputs = new TreeMap<>(state.outputs());
        if (outputs.values().stream()
                .anyMatch(value -> OpaqueValues.containsSecret(value) || OpaqueValues.containsUnknown(value))) {
            try {
                DeferredValues values = DeferredValues.ofState(
                        LoadedTopology.read(
                                        skep(), skep().context().components().get(), List.of())
                                .resolver(),
                        state);
                state.outputs().forEach((name, value) -> {
                    try {
                        outputs.put(name, values.reveal(value));
                    } catch (UserError e) {
                        outputs.remove(name);
                        warnOfExport("The output " + name + " is left out, so Terraform will plan to add it. "
                                + e.getMessage());
                    }
                });
            } finally {
                skep().stopProviders();
            }
        }
        return outputs;
    }
}
