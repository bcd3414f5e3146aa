package io.skep.cli.command.state;

import io.skep.cli.context.BackendConfig;
import io.skep.cli.context.Workspaces;
import io.skep.cli.session.ChildCommand;
import io.skep.cli.session.LockOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.backends.local.LocalStateStore;
import io.skep.plans.core.keys.PulledState;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.provider.terraform.TerraformState;
import io.skep.plans.text.UserFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Replaces the state with a document that {@code state pull} printed. */
@Command(
        name = "push",
        description = "Replace the state with the output of state pull.",
        footer = "  skep state push state.json")
public final class StatePushCommand extends ChildCommand {
    @Mixin
    private final LockOptions lock = new LockOptions();

    @Parameters(paramLabel = "FILE", description = "The state file, or - for standard input.")
    @SuppressWarnings("NullAway.Init") // required, so picocli sets it before call()
    private String file;

    @Option(names = "--force", description = "Push even if the lineage differs or the serial is older.")
    private boolean force;

    @Override
    public Integer call() throws InterruptedException {
        BackendConfig backend = skep().backend();
        BackendStateStore store = backend.store();
        String name = file.equals("-") ? "standard input" : file;
        byte[] bytes = readDocument();
        if (TerraformState.isOne(UserFiles.decodeLeniently(bytes))) {
            throw new UserError(
                    name
                            + " is a state of Terraform or OpenTofu, not of skep. Nothing was changed. skep can take it over.",
                    NextStep.skep("adopt", "-terraform=" + file));
        }
        PulledState document = PulledState.parse(bytes);
        State pushed =
                store.codec().withoutEncryption().snapshot(document.snapshot().getBytes(StandardCharsets.UTF_8), name);
        backend.requireCanStore(pushed);
        try (StateLock _ = lock.acquire(store, "state push")) {
            boolean noLocalState = store instanceof LocalStateStore && !LocalStateStore.exists(skep().dataDirectory());
            if (!force && !noLocalState) {
                store.load()
                        .filter(current -> !current.isNeverApplied())
                        .ifPresent(current -> requireSuccessor(current, pushed));
            }
            document.keys()
                    .ifPresent(exported ->
                            store.keys().ifPresent(keys -> keys.importKeys(exported, "encrypted_keys in " + name)));
            State written = store.supersede(pushed);
            out().println("Pushed the state, with " + written.resourceCount() + " resources and serial "
                    + written.serial() + ". Run `skep plan` to compare it with the real infrastructure.");
        }
        Workspaces.warnOfOthers(skep(), List.of(), "state push FILE");
        return ExitCode.SUCCESS.number();
    }

    private void requireSuccessor(State current, State pushed) {
        Optional<String> conflict = Optional.empty();
        if (!current.lineage().equals(pushed.lineage())) {
            conflict = Optional.of("its lineage " + pushed.lineage() + " differs from the current state's lineage "
                    + current.lineage());
        } else if (pushed.serial() < current.serial()) {
            conflict = Optional.of(
                    "its serial " + pushed.serial() + " is older than the current state's serial " + current.serial());
        } else if (pushed.serial() == current.serial() && !pushed.equals(current)) {
            conflict = Optional.of("it differs from the current state but has the same serial " + current.serial());
        }
        conflict.ifPresent(reason -> {
            throw new UserError("Cannot push the state: " + reason
                    + ". Nothing was changed. To overwrite the current state anyway, run `skep state push -force "
                    + file + "`.");
        });
    }

    private byte[] readDocument() {
        try {
            return file.equals("-")
                    ? UserFiles.readStored(skep().context().in())
                    : UserFiles.readStored(skep().directory().resolve(file));
        } catch (IOException e) {
            throw new UserError("Cannot read " + file + ": " + UserFiles.reason(e), e);
        }
    }
}
