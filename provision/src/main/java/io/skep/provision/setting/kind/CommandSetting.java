package io.skep.provision.setting.kind;

import static io.skep.plans.schema.Attribute.optional;
import static io.skep.plans.schema.Attribute.required;
import static io.skep.provision.setting.core.SettingKind.TEXT;
import static io.skep.provision.setting.core.SettingKind.WORDS;

import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.remote.Command;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader.Default;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.setting.core.Setting;
import io.skep.provision.setting.core.SettingChange;
import io.skep.provision.setting.core.SettingIntent;
import io.skep.provision.setting.core.SettingKind;
import io.skep.provision.setting.core.SettingKind.Trait;
import io.skep.provision.setting.core.SettingObservation;
import io.skep.provision.setting.core.SettingProblems;
import io.skep.provision.setting.core.SettingScript;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** A command that runs while its check fails. It has no record, and no undo. */
public record CommandSetting(
        List<String> check,
        List<String> run,
        SortedMap<String, String> environment,
        @Default("5m") Duration timeout) implements Setting {

    public static final String ENVIRONMENT = "environment";

    public static final SettingKind KIND = SettingKind.of(
                    "command",
                    "commands",
                    CommandSetting.class,
                    Schema.of(
                            required(
                                    "check",
                                    WORDS,
                                    "A read-only command that succeeds once the work is done. Every refresh runs it."),
                            required("run", WORDS, "The command to run as root while the check fails."),
                            optional(
                                    ENVIRONMENT,
                                    new Type.MapOf(TEXT, false),
                                    "Variables for both. They may be sensitive."),
                            optional("timeout", new Type.Duration(), "How long the command may run. Default: \"5m\".")),
                    Trait.REPORTS_EFFECT,
                    Trait.AFTER_ENGINE,
                    Trait.NOT_REHEARSED,
                    Trait.PROVIDES_ANYTHING)
            .controlledBy("run", "timeout");

    private String exports() {
        return environment.entrySet().stream()
                .map(entry -> "export " + Command.quote(entry.toString()))
                .collect(Collectors.joining("\n"));
    }

    @Override
    public String record(String claim) {
        throw new IllegalArgumentException("a command has no claim, but was asked about " + claim);
    }

    @Override
    public String script() {
        return SettingScript.load(CommandSetting.class, "command.sh");
    }

    @Override
    public void validate(SettingProblems problems) {
        for (String field : List.of("check", "run")) {
            problems.require(
                    field,
                    !problems.value(field).equals(new Value.Items(List.of())),
                    "\"" + field + "\" must name a program, as in [\"sh\", \"-c\", \"...\"].");
        }
        problems.require(
                ENVIRONMENT,
                environment.keySet().stream().allMatch(name -> name.matches("[A-Za-z_]\\w*")),
                "A name in \"environment\" is not valid for an environment variable.");
        problems.require("timeout", timeout.toSeconds() > 0, "\"timeout\" must be at least a second.");
    }

    /** A check runs only as it was applied: a new one may need what the plan has yet to create. */
    @Override
    public boolean isReadable(RefreshTarget target, Entries spec) {
        return target.stored().equals(Optional.of(spec))
                && !OpaqueValues.containsUnknown(spec)
                && target.desired().stream()
                        .allMatch(desired -> desired.get("check").equals(spec.get("check")));
    }

    @Override
    public void query(SettingScript script, SettingIntent intent) {
        if (intent.phase() != SettingIntent.Phase.APPLY) {
            script.run("say_check", Math.min(60, timeout.toSeconds()), exports(), Command.quoteAll(check));
        }
    }

    @Override
    public boolean observe(SettingObservation seen) {
        seen.setInEffect(!seen.facts().has("check_fails"));
        return true;
    }

    @Override
    public void apply(SettingChange change) {
        change.run("run_command", timeout.toSeconds(), exports(), Command.quoteAll(check), Command.quoteAll(run));
    }

    @Override
    public void remove(SettingChange change) {}

    @Override
    public boolean isCheckedAgain() {
        return true;
    }

    @Override
    public Duration extraTime() {
        return timeout.multipliedBy(3);
    }

    @Override
    public Setting simulated() {
        return this;
    }
}
