package io.skep.drivers.aws;

import io.skep.drivers.CapacityReport;
import io.skep.drivers.NewMachine;
import io.skep.drivers.PendingInputs;
import io.skep.drivers.Site;
import io.skep.drivers.SshKey;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks that the zone of each new host offers its instance type, and that EC2 accepts a dry run of its launch. */
final class Ec2CapacityCheck {

    private static final int DEFAULT_RULE_QUOTA = 60;

    /** Equal launches are checked once. */
    private record Launch(Entries settings, PendingInputs pending, Optional<String> zone) {}

    private final Ec2Clients clients;
    private final Set<Launch> checked = new HashSet<>();
    private final Map<String, Boolean> freePlanTypes = new HashMap<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private final Set<String> untestable = new LinkedHashSet<>();
    private final Set<String> denials = new LinkedHashSet<>();

    Ec2CapacityCheck(Ec2Clients clients) {
        this.clients = clients;
    }

    CapacityReport run(List<NewMachine> machines) throws RemoteException, InterruptedException {
        for (NewMachine machine : machines) {
            Site site = Ec2AccountCheck.checkable(machine.site());
            AwsSettings known = AwsSettings.known(site.settings());
            if (known.region().isEmpty() || known.instanceType().isEmpty()) {
                untestable.add("EC2 accepts the settings that are not known yet");
            } else {
                check(machine, site);
            }
        }
        return new CapacityReport(List.copyOf(warnings), List.copyOf(untestable), List.copyOf(denials));
    }

    private void check(NewMachine machine, Site site) throws RemoteException, InterruptedException {
        AwsSettings settings = AwsSettings.of(site.settings());
        Optional<String> statedZone = settings.zones().isEmpty()
                ? Optional.empty()
                : Optional.of(AwsSettings.zoneOf(machine.tag().name(), settings.zoneNames()));
        Ec2Region region = clients.forRegion(settings.region(), settings.endpoint(), site::progress);
        InstanceLauncher launcher = new InstanceLauncher(region, machine.tag(), settings, loginKeyOrStandIn(site));
        launcher.checkUserData();
        if (machine.predecessor().isPresent()) {
            noteFreePlan(region, AwsSettings.of(machine.predecessor().get()).instanceType(), settings.instanceType());
        }
        if (!checked.add(new Launch(site.settings(), site.pending(), statedZone))) {
            return;
        }
        Ec2DryRun dryRun = new Ec2DryRun(launcher, site.pending());
        Optional<String> zone =
                dryRun.place(Ec2AccountCheck.isSubnetPending(site)).or(() -> statedZone);
        noteUntestable(settings, zone.orElse(region.name()));
        if (zone.isPresent()) {
            checkOffered(launcher, zone.get());
        }
        CapacityReport report = dryRun.run();
        warnings.addAll(report.warnings());
        untestable.addAll(report.untestable());
        denials.addAll(report.denials());
    }

    /**
     * EC2 does not report the account's plan, and promises only that a dry run checks permissions. An old instance of a
     * type outside the Free plan proves that the plan is a paid one.
     */
    private void noteFreePlan(Ec2Region region, String oldType, String newType)
            throws RemoteException, InterruptedException {
        try {
            if (!oldType.equals(newType) && !isInFreePlan(region, newType) && isInFreePlan(region, oldType)) {
                untestable.add("the account is on a paid plan, which " + newType + " needs");
            }
        } catch (Ec2ApiException e) {
            warnIfForbidden("whether the Free plan allows " + newType, e);
        }
    }

    private boolean isInFreePlan(Ec2Region region, String type) throws RemoteException, InterruptedException {
        Boolean isEligible = freePlanTypes.get(type);
        if (isEligible == null) {
            isEligible =
                    region.instanceTypes(type).stream().anyMatch(info -> Boolean.TRUE.equals(info.freeTierEligible()));
            freePlanTypes.put(type, isEligible);
        }
        return isEligible;
    }

    /**
     * Returns a public key for the dry run: the configured one if its file exists, and otherwise a throwaway key. A
     * plan must not create the real key.
     */
    private static String loginKeyOrStandIn(Site site) {
        Ec2KeyPair keyPair = Ec2KeyPair.of(site);
        return keyPair.configuredFile().filter(Files::exists).isPresent()
                ? keyPair.ensurePublicKey()
                : SshKey.generate("skep").publicLine();
    }

    private void noteUntestable(AwsSettings settings, String place) {
        untestable.add(place + " has " + (settings.spot() ? "spot " : "") + "capacity for " + settings.instanceType());
        // Only the Service Quotas API reports quotas, and a dry run does not check them.
        untestable.add("the vCPU quota in " + settings.region() + " suffices");
        settings.diskKey().ifPresent(key -> untestable.add("the key " + key + " can encrypt the disks"));
        int rules = IngressRule.forHost(settings, List.of(), "sg-shared").size();
        if (rules > DEFAULT_RULE_QUOTA) {
            untestable.add("a security group may have " + rules + " rules");
        }
    }

    private void checkOffered(InstanceLauncher launcher, String zone) throws RemoteException, InterruptedException {
        AwsSettings settings = launcher.settings();
        try {
            List<String> offering = Ec2Placement.zonesOffering(launcher.region(), settings.instanceType());
            if (!offering.contains(zone)) {
                String zoneSetting = settings.zones().isEmpty() ? "subnet" : "zones";
                String alternative = offering.isEmpty()
                        ? " or region."
                        : ", or place the host in " + String.join(" or ", offering) + " with " + zoneSetting + ".";
                throw new UserError("instance_type: " + zone + ", the zone of host "
                        + launcher.tag().name() + ", does not offer " + settings.instanceType()
                        + ". Choose another instance_type" + alternative);
            }
        } catch (Ec2ApiException e) {
            warnIfForbidden("which zones offer " + settings.instanceType(), e);
        }
    }

    private void warnIfForbidden(String subject, Ec2ApiException error) throws Ec2ApiException {
        if (!error.isForbidden()) {
            throw error;
        }
        warnings.add("Cannot check " + subject + ". " + error.sentence());
    }
}
