package io.skep.provision.engine;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.daemon.DaemonSettings;
import io.skep.provision.engine.daemon.EngineOutputs;
import io.skep.provision.engine.daemon.Rootless;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.spec.EngineVersion;
import io.skep.provision.engine.step.ChangeEngineUser;
import io.skep.provision.engine.step.ConfigureDrainedEngine;
import io.skep.provision.engine.step.ConfigureEngine;
import io.skep.provision.engine.step.InstallEngine;
import io.skep.provision.engine.step.PatchSystem;
import io.skep.provision.engine.step.PreloadImages;
import io.skep.provision.engine.step.UnconfigureEngine;
import io.skep.provision.engine.step.UninstallEngine;
import io.skep.provision.engine.step.UpdateDockerGroup;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** From a change of an engine to the acts that carry it out. Pure. */
public final class EngineSteps {

    /** Hosts of this driver were there before and stay when they are let go; all others are destroyed with what is on them. */
    private static final String STAYING = "generic";

    /** What of an engine is changed, in the order of the acts that do it. */
    private enum Part {
        PROGRAMS,
        SETTINGS,
        SYSTEM,
        IMAGES,
        USERS,
        /** Nothing on the host. */
        RECORD
    }

    /** Which parts of an engine are seen to, and what their acts are told besides. */
    private record Extent(Set<Part> parts, boolean first, boolean renews, String followedBy, String former) {
        static final Extent NEW = new Extent(Set.of(Part.values()), true, false, "", "");
    }

    private EngineSteps() {}

    static List<Step> of(Change change, PlanContext planned) {
        return switch (change) {
            case Change.NoOp _, Change.Forget _ -> List.of();
            case Change.Create(Address address, Entries after, boolean _) ->
                making(address, after, seen(planned, address), Extent.NEW);
            case Change.Update update -> updating(update, followed(planned, update.address()), former(planned, update));
            case Change.Delete(Address address, Entries before, String _) -> removing(address, before, planned);
            case Change.Replace replace -> {
                List<Step> both = new ArrayList<>(removing(replace.address(), replace.before(), planned));
                both.addAll(making(replace.address(), replace.after(), Entries.NONE, Extent.NEW));
                yield both;
            }
        };
    }

    /** The attribute that a difference is in, or is. */
    public static String attribute(Difference difference) {
        return difference.path().split("[.\\[]", 2)[0];
    }

    /** Only the acts that the differences ask for; all of them where none is seen, for then a change was broken off. */
    private static List<Step> updating(Change.Update update, String followedBy, String former) {
        List<Difference> differences = update.differences();
        Set<Part> parts = differences.isEmpty()
                ? EnumSet.allOf(Part.class)
                : differences.stream()
                        .map(difference -> part(attribute(difference)))
                        .collect(Collectors.toCollection(() -> EnumSet.noneOf(Part.class)));
        if (!former.isEmpty() && EngineSpec.rollsBack(update.after())) {
            parts.add(Part.PROGRAMS); // it may have to be taken back
        }
        boolean renews = differences.stream().anyMatch(each -> each.path().equals("tls.rotation"));
        List<Step> steps = making(
                update.address(),
                update.after(),
                update.before(),
                new Extent(parts, false, renews, followedBy, former));
        boolean drained = !followedBy.isEmpty()
                && Values.boolOf(update.before(), EngineSpec.RUNNING).orElse(false)
                && differences.stream().anyMatch(EngineSteps::restarts);
        return steps.stream()
                .map(step -> drained && step instanceof ConfigureEngine configure && showsAsDrift(configure)
                        ? new ConfigureDrainedEngine(
                                configure.address(), configure.spec(), configure.dropped(), configure.renews())
                        : step)
                .toList();
    }

    /**
     * Whether the next plan finds the change again if it is rolled back and still recorded as done. It would not find a renewal or a removed
     * setting, so those must fail their step. Log options are compared as a whole.
     */
    private static boolean showsAsDrift(ConfigureEngine step) {
        return !step.renews()
                && step.dropped().entries().keySet().stream()
                        .allMatch(name ->
                                name.equals("log_opts") && step.spec().entries().containsKey(name));
    }

    /** Whether removing this difference restarts a running engine. */
    public static boolean restarts(Difference difference) {
        return switch (part(attribute(difference))) {
            case PROGRAMS, SYSTEM -> true;
            case SETTINGS ->
                !DaemonSettings.reloadable(Set.of(DaemonSettings.keyOf(attribute(difference))
                        .orElseGet(() -> difference.path().replaceFirst("^options\\[\"(.*)\"]$", "$1"))));
            case IMAGES, USERS, RECORD -> false;
        };
    }

    private static Part part(String attribute) {
        if (EngineSpec.PROGRAMS.contains(attribute)) {
            return Part.PROGRAMS;
        } else if (attribute.equals(EngineSpec.PATCH_LEVEL)) {
            return Part.SYSTEM;
        } else if (attribute.equals(EngineSpec.ON_DESTROY)) {
            return Part.RECORD;
        } else if (attribute.equals(EngineSpec.PRELOAD)) {
            return Part.IMAGES;
        }
        return attribute.equals(EngineSpec.USERS) ? Part.USERS : Part.SETTINGS;
    }

    private static List<Step> making(Address address, Entries spec, Entries before, Extent extent) {
        Set<Part> parts = extent.parts();
        List<Step> steps = new ArrayList<>();
        boolean otherUser = !spec.get(EngineSpec.ROOTLESS).equals(before.get(EngineSpec.ROOTLESS));
        if (otherUser || (Rootless.asked(spec) && parts.contains(Part.PROGRAMS))) {
            steps.add(new ChangeEngineUser(address, spec));
        }
        if (parts.contains(Part.PROGRAMS)) {
            // Another user's engine cannot be tried before it has its settings, and so not be taken back.
            steps.add(new InstallEngine(address, spec, extent.followedBy(), otherUser ? "" : extent.former()));
        }
        if (parts.contains(Part.SETTINGS)) {
            steps.add(new ConfigureEngine(address, spec, EngineSpec.dropped(before, spec), extent.renews()));
        }
        if (parts.contains(Part.SYSTEM) && spec.entries().containsKey(EngineSpec.PATCH_LEVEL)) {
            steps.add(new PatchSystem(address, spec, extent.first()));
        }
        if (parts.contains(Part.IMAGES)
                && !Values.itemsOf(spec, EngineSpec.PRELOAD).isEmpty()) {
            steps.add(new PreloadImages(address, spec));
        }
        Entries users = Entries.NONE.with(EngineSpec.USERS, spec.get(EngineSpec.USERS));
        Entries admitted = Entries.NONE.with(EngineSpec.USERS, before.get(EngineSpec.USERS));
        if (parts.contains(Part.USERS) && !(users.equals(Entries.NONE) && admitted.equals(Entries.NONE))) {
            steps.add(new UpdateDockerGroup(address, users, admitted));
        }
        return steps;
    }

    /** The part in a swarm that is seen to after the engine, which then takes tasks again and tells what went wrong. */
    private static String followed(PlanContext planned, Address address) {
        Address node = address.as("node");
        boolean stands = planned.change(node) instanceof Change.Update
                || (planned.change(node) instanceof Change.Create create
                        && create.resumed()
                        && planned.seen(node) instanceof Observed.Present);
        return stands ? node.toString() : "";
    }

    /**
     * The version that an upgrade can be taken back to: the one that is recorded, where an earlier run may have brought the other one here
     * already, else the one that runs. Empty where it is no other than the wanted one.
     */
    private static String former(PlanContext planned, Change.Update update) {
        Address address = update.address();
        Entries outputs = planned.seen(address) instanceof Observed.Present(Entries _, Entries seen) ? seen : Entries.NONE;
        Optional<String> begun = planned.begun(address)
                ? Values.textOf(outputs, EngineOutputs.FORMER).filter(text -> !text.isEmpty())
                : Optional.empty();
        Optional<String> runs =
                Values.boolOf(update.before(), EngineSpec.RUNNING).orElse(false)
                        ? Values.textOf(outputs, "version")
                        : Optional.empty();
        return Values.textOf(update.after(), EngineSpec.VERSION)
                .flatMap(wanted -> begun.or(() -> runs).filter(former -> !EngineVersion.fits(wanted, former)))
                .orElse("");
    }

    private static List<Step> removing(Address address, Entries before, PlanContext planned) {
        Address host = address.as("host");
        boolean reached =
                planned.seen(host) instanceof Observed.Present && !(planned.seen(address) instanceof Observed.Unreachable);
        if (!reached || !stays(planned, host)) {
            return List.of();
        }
        Step unconfigure = new UnconfigureEngine(address, before);
        boolean uninstalls = Values.textOf(before, EngineSpec.ON_DESTROY).equals(Optional.of(EngineSpec.UNINSTALL));
        return uninstalls ? List.of(unconfigure, new UninstallEngine(address, before)) : List.of(unconfigure);
    }

    private static boolean stays(PlanContext planned, Address host) {
        return switch (planned.change(host)) {
            case Change.Delete(Address _, Entries before, String _) -> staying(before);
            case Change.Replace replace -> staying(replace.before());
            case Change.NoOp _, Change.Create _, Change.Update _, Change.Forget _ -> true;
        };
    }

    private static boolean staying(Entries host) {
        return Values.textOf(host, "driver").filter(STAYING::equals).isPresent();
    }

    private static Entries seen(PlanContext planned, Address address) {
        return planned.seen(address) instanceof Observed.Present(Entries values, Entries _) ? values : Entries.NONE;
    }
}
