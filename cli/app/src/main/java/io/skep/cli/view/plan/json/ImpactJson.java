package io.skep.cli.view.plan.json;

import io.skep.cli.impact.HostReboot;
import io.skep.cli.impact.InterruptedUnit;
import io.skep.cli.impact.PermanentLoss;
import io.skep.cli.impact.PlanImpact;
import io.skep.cli.impact.QuorumMargin;
import io.skep.cli.impact.ServiceOutlook;
import io.skep.cli.impact.WayBack;
import io.skep.cli.terminal.JsonWriter;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.effect.TaskStop;
import io.skep.provision.firewall.ClosedPorts;
import io.skep.provision.timer.NewestBackups;
import io.skep.swarm.impact.HostContents;
import io.skep.swarm.impact.HostImpact;
import io.skep.swarm.impact.ServiceFate;
import io.skep.swarm.impact.ServiceImpact;
import io.skep.swarm.volume.VolumeImpact;
import io.skep.swarm.volume.backup.DoomedSnapshots;

/** Renders the impact of a plan as JSON. */
public final class ImpactJson {

    private ImpactJson() {}

    /** Returns the value of the key {@code impact}. */
    public static JsonWriter.Fields of(Plan plan) {
        PlanImpact impact = PlanImpact.of(plan);
        return JsonWriter.object()
                .withEach(
                        "drains",
                        impact.drains(),
                        batch -> batch.stream().map(ImpactJson::drain).toList())
                .with("undrained_restarts", impact.undrainedRestarts())
                .withIfAny("reboots", impact.reboots(), ImpactJson::reboot)
                .with("restart_causes", impact.restartCauses())
                .withEach("hosts", impact.hosts(), ImpactJson::host)
                .withEach("services", impact.outlooks(), ImpactJson::service)
                .with("services_complete", impact.swarm().complete())
                .with("unplaceable", impact.unplaceable())
                .withEach("left_behind", impact.leavingData(), ImpactJson::leftBehind)
                .withEach("volumes", impact.volumes(), ImpactJson::volume)
                .with("quorum", impact.quorum().map(ImpactJson::quorum))
                .withEach("losses", impact.losses(), ImpactJson::loss)
                .withIfAny("powered_off", impact.poweredOff())
                .withIfAny("uninstalled", impact.uninstalled())
                .withIfAny("ways_back", impact.waysBack(), ImpactJson::wayBack)
                .withIfAny("doomed_snapshots", impact.doomedSnapshots(), ImpactJson::doomedSnapshots)
                .withIfAny("closed_ports", impact.closedPorts(), ImpactJson::closedPorts)
                .withIfAny("units", impact.units(), ImpactJson::unit)
                .withIfAny("replaced_data", impact.replacedData())
                .withIfAny("hidden_images", impact.hiddenImages())
                .withIfAny("provider_updates", impact.providerUpdates());
    }

    private static JsonWriter.Fields reboot(HostReboot reboot) {
        return JsonWriter.object()
                .with("address", reboot.host().toString())
                .with("certain", reboot.certain())
                .with("engine_restarts", reboot.restarts());
    }

    private static JsonWriter.Fields unit(InterruptedUnit unit) {
        return JsonWriter.object()
                .with("address", unit.host().toString())
                .with("name", unit.name())
                .with("effect", unit.stops() ? "stop" : "restart");
    }

    private static JsonWriter.Fields host(HostImpact host) {
        return JsonWriter.object()
                .with("address", host.host().toString())
                .with("read", host.read())
                .withEach(
                        "containers",
                        host.containers(),
                        container -> JsonWriter.object()
                                .with("name", container.name())
                                .with("effect", container.fate().key()))
                .with("volumes", host.volumes())
                .with("other_swarm", host.otherSwarm().map(ImpactJson::otherSwarm));
    }

    private static JsonWriter.Fields wayBack(WayBack way) {
        return JsonWriter.object()
                .with("address", way.volume().toString())
                .with("host", way.host().toString())
                .with("old_copy", way.oldCopy())
                .with("last_backup", way.lastBackup())
                .with("has_backups", way.hasBackups())
                .with("newest_snapshot", way.newest().flatMap(NewestBackups.NewestBackup::time));
    }

    private static JsonWriter.Fields doomedSnapshots(DoomedSnapshots backup) {
        return JsonWriter.object()
                .with("address", backup.backup().toString())
                .with("read", backup.read())
                .withEach(
                        "snapshots",
                        backup.doomed(),
                        snapshot ->
                                JsonWriter.object().with("id", snapshot.id()).with("time", snapshot.time()));
    }

    private static JsonWriter.Fields closedPorts(ClosedPorts closed) {
        return JsonWriter.object()
                .with("address", closed.host().toString())
                .with("read", closed.read())
                .withEach(
                        "uses",
                        closed.uses(),
                        use -> JsonWriter.object().with("user", use.user()).with("ports", use.ports()));
    }

    private static JsonWriter.Fields otherSwarm(HostContents.OtherSwarm swarm) {
        return JsonWriter.object()
                .with("owner", swarm.owner())
                .with("manager", swarm.manager())
                .with("services", swarm.services());
    }

    private static JsonWriter.Fields volume(VolumeImpact volume) {
        return JsonWriter.object()
                .with("address", volume.address())
                .with("action", volume.snapshot().or(volume::oldCopy).isPresent() ? "restore" : "move")
                .with("hosts", volume.hosts())
                .with("bytes", volume.bytes())
                .with("snapshot", volume.snapshot())
                .withIfPresent("old_copy", volume.oldCopy())
                .with("services", volume.services())
                .with("parked", volume.parked());
    }

    private static JsonWriter.Fields drain(PlanImpact.Drain drain) {
        return JsonWriter.object().with("address", drain.node().toString()).with("purpose", drain.purpose());
    }

    private static JsonWriter.Fields service(ServiceOutlook outlook) {
        ServiceImpact service = outlook.service();
        return JsonWriter.object()
                .with("address", service.service().toString())
                .with("effect", service.effects().getFirst().key())
                .with("attributes", service.attributes())
                .withEach("effects", service.effects(), TaskStop::key)
                .with("managed", service.managed())
                .with("availability", outlook.availability())
                .withEach("reasons", outlook.fates(), ServiceFate::key)
                .with("interrupted_on", service.serving().interruptedOn())
                .withIf(service.rollouts() > 1, "rollouts", service.rollouts())
                .withIfPresent(
                        "grace_period",
                        service.gracePeriod()
                                .map(period -> JsonWriter.object()
                                        .with("seconds", period.length().toSeconds())
                                        .with("cut_short", period.cutShort())));
    }

    private static JsonWriter.Fields leftBehind(ServiceImpact service) {
        return JsonWriter.object().with("address", service.service().toString()).with("volumes", service.leftBehind());
    }

    private static JsonWriter.Fields quorum(QuorumMargin quorum) {
        return JsonWriter.object()
                .with("before", managers(quorum.before()))
                .with("lowest", managers(quorum.lowest()))
                .with("step", quorum.step());
    }

    private static JsonWriter.Fields managers(QuorumMargin.ManagerCount count) {
        return JsonWriter.object()
                .with("managers", count.managers())
                .with("reachable", count.reachable())
                .with("margin", count.margin());
    }

    private static JsonWriter.Fields loss(PermanentLoss loss) {
        return JsonWriter.object()
                .with("address", loss.address().toString())
                .with("kind", loss.kind())
                .with("volumes", loss.volumes());
    }
}
