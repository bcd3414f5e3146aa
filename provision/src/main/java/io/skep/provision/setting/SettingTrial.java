package io.skep.provision.setting;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.Scripts;
import io.skep.plans.resource.Address;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.TimeLimits;
import io.skep.plans.text.Wording;
import io.skep.provision.setting.core.SettingFacts;
import io.skep.provision.setting.core.SettingScript;
import io.skep.provision.setting.core.UndoRecord;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A change that the host reverts after a minute, unless skep confirms it through a new login.
 *
 * @param host the connection that was open before the change
 * @param token identifies the trial on the host
 * @param change what the host said when it made the change
 */
record SettingTrial(ApplyContext context, Connection host, String token, SettingFacts change) {

    /** Ends the trial {@code $2} with the function {@code $1}, which is {@code finish} or {@code revert}. */
    private static final String END = """
            trial=/var/lib/skep/settings/trial
            mkdir -p /run/skep-settings && exec 9> /run/skep-settings/lock && flock 9 || exit 1
            [ "$(cat $trial/armed 2> /dev/null)" = "$2" ] || { ls -d "${trial%/*}"/undo-failed.*-"$2" 2> /dev/null | sed 's/^/=kept /'; exit 3; }
            sh $trial/revert "$1"
            """;

    private static final int SECONDS = 60;

    // The exit statuses of END.
    private static final int ALREADY_REVERTED = 3;
    private static final int PARTLY_REVERTED = 4;

    static Duration length() {
        return TimeLimits.scale(Duration.ofSeconds(SECONDS));
    }

    /**
     * Describes for the user how far the host undid a change. Empty if the host reported no revert.
     */
    static String outcome(SettingFacts facts) {
        String lasting =
                String.join(", and ", facts.all("lasting").stream().distinct().toList());
        String failed =
                facts.has("not_undone") ? " This failed: " + Wording.list(facts.all("not_undone"), 3, "; ") + "." : "";
        boolean revertFailed = facts.has("kept") || (!facts.has("undone") && facts.has("not_undone"));
        if (revertFailed) {
            return "The change could not be undone." + failed + " The host keeps the earlier files in "
                    + facts.first("kept").orElse(UndoRecord.STORE + "trial") + ".";
        } else if (!facts.has("undone")) {
            return "";
        } else if (!failed.isEmpty()) {
            return "The earlier files are back, but the host does not run as before." + failed;
        }
        return lasting.isEmpty() ? "The change was undone." : Wording.sentence(lasting + "; the rest was undone");
    }

    /** Confirms the change through a new login, or reverts it. The open connection proves nothing about the next login. */
    void confirm(Address target, NextStep advice) throws RemoteException, InterruptedException {
        CommandResult result;
        try {
            result = host.runOnNewConnection(end("finish"));
        } catch (RemoteException failure) {
            throw new UserError(
                    target.label() + ": this change locks skep out (" + failure.getMessage() + "). " + revert(),
                    failure,
                    advice);
        }
        if (!result.isSuccess()) {
            throw new RemoteException(
                    target.label() + ": the host undid the change before skep could confirm it", /* retryable= */ true);
        }
    }

    /** Reverts the trial through the open connection, or waits for the host's timer if that no longer works. */
    private String revert() throws InterruptedException {
        Backoff backoff = context.backoff(Duration.ofSeconds(SECONDS + 30), Duration.ofSeconds(15));
        String lastError;
        do {
            try {
                CommandResult result = host.run(end("revert"));
                if (Set.of(0, ALREADY_REVERTED, PARTLY_REVERTED).contains(result.exitCode())) {
                    Map<String, List<String>> said = new HashMap<>(change.values());
                    said.putAll(Scripts.answers(result.stdout().lines()));
                    if (result.exitCode() == ALREADY_REVERTED) {
                        said.put("undone", List.of());
                    }
                    return outcome(new SettingFacts(0, said, List.of()));
                }
                lastError = "undoing it exited with " + result.exitCode();
            } catch (RemoteException e) {
                lastError = String.valueOf(e.getMessage());
                context.progress("waiting for the host to undo the change");
            }
        } while (backoff.awaitNext());
        return "The host's timer should have undone the change, but skep still cannot log in (" + lastError + ").";
    }

    private Command end(String function) {
        return Command.mutating("sh", "-c", END, SettingScript.MARKER + "-trial", function, token);
    }
}
