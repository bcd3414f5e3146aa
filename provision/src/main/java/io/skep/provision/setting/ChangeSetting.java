package io.skep.provision.setting;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.TimeLimits;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Default;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.resource.OnHostType;
import io.skep.provision.setting.SettingCall.Answer;
import io.skep.provision.ssh.auth.LoginRejectedException;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Applies or removes one setting on one host. The host reverts the change if it fails, and also if it concerns access to the host
 * and skep cannot log in again.
 *
 * @param dropped the packages, repositories or parameters that no block on the host names any more
 * @param markers what the change leaves for {@link RestartForSettings} to do
 * @param rolling whether the host is in use, so that the change goes in batches and stops at a failure
 */
public record ChangeSetting(
        Address address, Entries spec, boolean remove, List<String> dropped, List<String> markers, boolean rolling)
        implements Step {

    static final String END_TRIAL = """
            trial=/var/lib/skep/settings/trial
            exec 9> /run/skep-settings/lock && flock 9 || exit 1
            [ "$(cat $trial/armed 2> /dev/null)" = "$2" ] || exit 3
            if [ "$1" = confirm ]; then rm -rf $trial; else sh $trial/revert; fi
            """;

    static final String LOSES_CONTENT = "loses_content";

    private static final int ALREADY_REVERTED = 3;
    private static final int SHOWN_LINES = 12;

    private record Login(@Default("root") String user) {
        static final SpecReader<Login> READER = SpecReader.of(Login.class);
    }

    @Override
    public Address target() {
        return OnHostType.hostOf(address, spec);
    }

    @Override
    public String title() {
        String subject = SettingSpec.of(spec).subject(kind()).orElse(address.name());
        return (remove ? "Undo " : kind() == SettingKind.COMMAND ? "Run " : "Configure ") + address.kind() + " "
                + subject + " on " + target().label();
    }

    @Override
    public boolean isDisruptive() {
        return rolling;
    }

    /** Returns whether this is a removal that may delete content that skep did not write. */
    public boolean losesContent() {
        return spec.entries().containsKey(LOSES_CONTENT);
    }

    private String action() {
        if (remove) {
            return SettingCall.REMOVE;
        }
        return spec.entries().containsKey(ObservedSetting.CONTAINERD_WAITS) ? SettingCall.ORDER : SettingCall.APPLY;
    }

    private SettingKind kind() {
        return SettingKind.of(address).orElseThrow();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Entries resolved = context.resolve(spec);
        SortedMap<String, String> problems = remove ? new TreeMap<>() : SettingProblems.of(kind(), resolved);
        // The keys that others have added need not be in a form that skep accepts.
        if (SettingSpec.of(resolved).kept().contains("keys")) {
            problems.remove("keys");
        }
        if (!problems.isEmpty()) {
            throw new UserError(
                    String.join(" ", problems.values()), NextStep.manual("Correct " + address.block() + "."));
        }
        if (kind() == SettingKind.RESTIC && !remove) {
            new ResticDelivery(context, address, resolved).deliver();
        }
        SettingCall call = SettingCall.of(address, resolved, action(), SettingBlock.isSensitive(spec))
                .put("dropped", dropped)
                .put("markers", markers)
                .put("login", Login.READER.read(context.outputs(target())).user())
                .put("trial_seconds", trial().toSeconds());
        Connection host = context.connect(target());
        Command command = SettingCall.command(List.of(call), kind().runsDetached());
        CommandResult result = kind().runsDetached()
                ? host.runDetached(context.stepId(), command, line -> report(context, line))
                : host.run(command);
        List<Answer> answers = SettingCall.answers(result.stdout());
        if (answers.isEmpty()) {
            throw new RemoteException(target().label() + ": " + (result.stdout() + result.stderr()).strip(), false)
                    .advising(advice());
        }
        List<String> output = answers.getLast().output();
        if (!result.isSuccess()) {
            throw new UserError(
                    target().label() + ": "
                            + String.join(
                                    "\n  ", output.subList(Math.max(0, output.size() - SHOWN_LINES), output.size()))
                            + (kind() == SettingKind.COMMAND || kind() == SettingKind.PACKAGE
                                    ? ""
                                    : "\nThe change was undone."),
                    advice());
        }
        if (kind() == SettingKind.COMMAND) {
            output.forEach(context::progress);
        }
        for (String trial : answers.getLast().all("trial")) {
            confirm(context, host, trial);
        }
        return remove
                ? Entries.NONE
                : KeptFields.record(
                        SettingType.outputs(kind(), SettingSpec.of(resolved).claims(kind())),
                        KeptFields.in(spec),
                        Entries.NONE);
    }

    private static Duration trial() {
        return TimeLimits.scale(Duration.ofSeconds(SettingCall.TRIAL_SECONDS));
    }

    private static void report(ApplyContext context, String line) {
        if (SettingCall.isOutput(line)) {
            context.progress(line);
        }
    }

    private NextStep advice() {
        if (ResticSettings.isPackage(address) && !remove) {
            return NextStep.manual(ResticSettings.ADVICE
                    + " Or fix the host: add a repository that has restic, such as EPEL, or install it by hand.");
        }
        return NextStep.manual(
                remove
                        ? "Fix the host. To leave it as it is, add the block removed { from = " + address.block()
                                + "  lifecycle { destroy = false } }."
                        : "Correct " + address.block() + ", or fix the host.");
    }

    /** The open connection proves nothing, because it has already logged in. */
    private void confirm(ApplyContext context, Connection host, String trial)
            throws RemoteException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                if (host.runOnNewConnection(endTrial("confirm", trial)).isSuccess()) {
                    return;
                }
                break;
            } catch (RemoteException failure) {
                // sshd refuses connections while it restarts, but it penalizes an address for each rejected login.
                if (attempt == 3 || failure instanceof LoginRejectedException) {
                    throw new UserError(
                            target().label() + ": this change locks skep out (" + failure.getMessage() + "). "
                                    + revert(context, host, trial),
                            failure,
                            advice());
                }
                context.sleep(Duration.ofSeconds(attempt));
            }
        }
        throw new RemoteException(target().label() + ": the host undid the change before skep could confirm it", true);
    }

    /** Reverts the trial through the open connection, or waits for the host's timer if that no longer works. */
    private static String revert(ApplyContext context, Connection host, String trial) throws InterruptedException {
        Backoff backoff = context.backoff(Duration.ofSeconds(SettingCall.TRIAL_SECONDS + 30), Duration.ofSeconds(15));
        String lastError;
        do {
            try {
                int status = host.run(endTrial("revert", trial)).exitCode();
                if (status == 0 || status == ALREADY_REVERTED) {
                    return "The change was undone.";
                }
                lastError = "undoing it exited with " + status;
            } catch (RemoteException e) {
                lastError = String.valueOf(e.getMessage());
                context.progress("waiting for the host to undo the change");
            }
        } while (backoff.awaitNext());
        return "The host's timer should have undone the change, but skep still cannot log in (" + lastError + ").";
    }

    private static Command endTrial(String outcome, String trial) {
        return Command.mutating("sh", "-c", END_TRIAL, SettingCall.MARKER + "-trial", outcome, trial);
    }
}
