package io.skep.provision.setting;

import io.skep.plans.core.diff.IgnoreChanges;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.step.RestartForSettings;
import io.skep.provision.resource.OnHostType;
import io.skep.provision.setting.SettingReadings.Reading;
import io.skep.provision.setting.core.Setting;
import io.skep.provision.setting.core.SettingControls;
import io.skep.provision.setting.core.SettingKind;
import io.skep.provision.setting.kind.SettingKinds;
import io.skep.provision.setting.kind.UnitSetting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans the steps of one kind's settings, with what each needs to know about the rest of the plan. */
record SettingSteps(SettingKind kind, PlanContext context) {

    List<Step> configuration(Address address, Entries spec) {
        List<String> dropped = storedClaims(address);
        dropped.removeAll(kind.read(address, spec).claims());
        List<String> ignored = IgnoreChanges.fields(context.lifecycle(address));
        // A create sets all but the content of a file that it finds, such as one on the data disk of a replaced host.
        List<String> kept = KeptFields.expand(kind, ignored).stream()
                .filter(field -> field.equals(SettingKind.CONTENT) || context.change(address) instanceof Change.Update)
                .toList();
        Entries values = with(KeptFields.record(spec, ignored, Entries.NONE), ChangeSetting.KEPT, kept);
        values = with(
                values,
                ChangeSetting.ARRIVING,
                reading(address).map(reading -> reading.intent().arriving()).orElse(List.of()));
        if (context.change(address) instanceof Change.Update update) {
            values = values.with(
                    ChangeSetting.DIFFERS,
                    Values.texts(
                            update.differences().stream().map(Difference::path).toList()));
        }
        return complete(address, values, false, withoutHeirs(address, spec, dropped));
    }

    List<Step> removal(Address address, Entries before) {
        // The host's record has all that is needed, and the source of a secret may be gone.
        Entries spec = before.with(SettingKind.CONTENT, Value.NOTHING)
                .with(SettingKind.CONTENT_BASE64, Value.NOTHING)
                .with(ObservedSetting.CHANGES, Value.NOTHING);
        List<String> claims = storedClaims(address);
        claims.addAll(kind.read(address, spec).claims());
        List<String> dropped = withoutHeirs(address, spec, claims);
        if (dropped.isEmpty()) {
            return List.of();
        }
        List<String> ignored = Stream.concat(
                        IgnoreChanges.fields(context.lifecycle(address.withoutDeposedSuffix())).stream(),
                        KeptFields.in(outputs(address)).stream())
                .distinct()
                .toList();
        // Without a reading, content may be lost.
        boolean loses = reading(address.withoutDeposedSuffix())
                .map(Reading::losesContent)
                .orElse((address.is(Kinds.FILE) || kind.equals(UnitSetting.KIND)) && !KeptFields.hasContent(ignored));
        Entries values = loses ? spec.with(ChangeSetting.LOSES_CONTENT, Values.bool(true)) : spec;
        return complete(address, with(values, ChangeSetting.KEPT, KeptFields.expand(kind, ignored)), true, dropped);
    }

    private static Entries with(Entries spec, String field, List<String> items) {
        return items.isEmpty() ? spec : spec.with(field, Values.texts(items));
    }

    private Optional<Reading> reading(Address address) {
        return context.survey(SettingReadings.class)
                .map(readings -> readings.all().get(address));
    }

    private Entries outputs(Address address) {
        return context.observed(address) instanceof Observed.Present present
                ? present.outputs()
                : context.storedOutputs(address);
    }

    /** A replacement's removal takes the old claims, which may be of another class. */
    private List<String> storedClaims(Address address) {
        return new ArrayList<>(
                context.change(address) instanceof Change.Replace ? List.of() : SettingType.claimsIn(outputs(address)));
    }

    /** Another block on the host may take over, as when one is renamed. */
    private List<String> withoutHeirs(Address address, Entries spec, List<String> claims) {
        if (claims.isEmpty()) {
            return List.of();
        }
        Set<String> held = SettingKinds.all().stream()
                .flatMap(other -> context.desiredAddresses(other.keyword()).stream())
                .filter(other -> !other.equals(address))
                .flatMap(other -> context.spec(other).stream()
                        .filter(values -> values.get(Kinds.HOST).equals(spec.get(Kinds.HOST)))
                        .flatMap(values -> SettingType.records(other, values)))
                .collect(Collectors.toSet());
        Setting setting = kind.read(address, spec);
        return claims.stream()
                .filter(claim -> !held.contains(setting.record(claim)))
                .distinct()
                .sorted()
                .toList();
    }

    private List<Step> complete(Address address, Entries spec, boolean remove, List<String> dropped) {
        Address host = OnHostType.hostOf(address, spec);
        SettingControls controls = SettingControls.of(spec);
        boolean hasEngine = context.desiredAddresses(Kinds.ENGINE).contains(host.engine());
        boolean reboots = controls.reboot().is(true)
                && context.desiredAddresses(Kinds.HOST).contains(host);
        List<String> markers = reboots
                ? List.of(RestartForSettings.REBOOT)
                : controls.restartsEngine() && hasEngine ? List.of(RestartForSettings.RESTART) : List.of();
        ChangeSetting change = new ChangeSetting(address, spec, remove, dropped, markers, isInUse(host));
        if (skipsDrain(change)) {
            change = new ChangeSetting(
                    address,
                    spec.with(ChangeSetting.SKIPS_DRAIN, Values.bool(true)),
                    remove,
                    dropped,
                    markers,
                    change.rolling());
        }
        if (remove && !markers.isEmpty() && context.change(host.engine()) instanceof Change.Create) {
            // The steps of a new engine know only the blocks that remain.
            return List.of(change, new RestartForSettings(address, host, Entries.NONE, true));
        }
        return reboots && !hasEngine
                ? List.of(change, new RestartForSettings(address, host, Entries.NONE, false))
                : List.of(change);
    }

    private boolean skipsDrain(ChangeSetting step) {
        boolean isRead = step.remove()
                || context.survey(SettingReadings.class)
                        .filter(readings -> readings.desired().containsKey(step.address()))
                        .isPresent();
        return reading(step.address().withoutDeposedSuffix())
                .filter(reading -> isRead && step.rolling() && reading.facts().has("follower"))
                .filter(reading -> step.rehearse(reading).skipsDrain())
                .isPresent();
    }

    /** Returns false for a host that this plan sets up, where a mistake interrupts nothing. */
    private boolean isInUse(Address host) {
        boolean isNew =
                context.change(host) instanceof Change.Create || context.change(host.engine()) instanceof Change.Create;
        return !(context.change(host) instanceof Change.Replace)
                && (!isNew || context.observed(host.engine()) instanceof Observed.Present);
    }
}
