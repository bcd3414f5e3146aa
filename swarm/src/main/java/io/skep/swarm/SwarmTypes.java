package io.skep.swarm;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.survey.Forecast;
import io.skep.plans.core.survey.Survey;
import io.skep.plans.hook.OutageSteps;
import io.skep.swarm.cluster.ReturnedHosts;
import io.skep.swarm.cluster.SwarmBlock;
import io.skep.swarm.cluster.SwarmType;
import io.skep.swarm.cluster.legacy.LegacyType;
import io.skep.swarm.cluster.recovery.RecoveryOperations;
import io.skep.swarm.cluster.rules.EngineBeforeSwarm;
import io.skep.swarm.cluster.rules.ForbidSwarmReplacement;
import io.skep.swarm.cluster.rules.LegacyBeforeSwarmMode;
import io.skep.swarm.cluster.rules.ManagerCountCheck;
import io.skep.swarm.cluster.rules.RequireManagerUnlock;
import io.skep.swarm.cluster.rules.RequireQuorum;
import io.skep.swarm.cluster.rules.ServicesAroundNodes;
import io.skep.swarm.cluster.rules.SettingsAfterNodes;
import io.skep.swarm.cluster.rules.TeardownOrder;
import io.skep.swarm.cluster.rules.TokensAfterJoins;
import io.skep.swarm.image.build.BuilderSetup;
import io.skep.swarm.image.build.BuildsBeforeDisruptions;
import io.skep.swarm.image.build.ImageBlock;
import io.skep.swarm.image.build.ImageType;
import io.skep.swarm.impact.ForgottenHosts;
import io.skep.swarm.impact.HostForecast;
import io.skep.swarm.impact.PlacementWarnings;
import io.skep.swarm.impact.StandaloneCollisions;
import io.skep.swarm.impact.StartFirstNeedsCapacity;
import io.skep.swarm.impact.SwarmImpact;
import io.skep.swarm.impact.SwarmSurveys;
import io.skep.swarm.impact.TaskFilesForecast;
import io.skep.swarm.manager.SwarmTeardown;
import io.skep.swarm.network.ConfigNetworkType;
import io.skep.swarm.network.NetworkType;
import io.skep.swarm.network.SuccessorNames;
import io.skep.swarm.network.rules.DistinctSubnets;
import io.skep.swarm.network.rules.UnmanagedNetworkUsers;
import io.skep.swarm.node.NodeType;
import io.skep.swarm.node.outage.AroundOutages;
import io.skep.swarm.node.outage.CutOffNodes;
import io.skep.swarm.node.outage.OutageOrder;
import io.skep.swarm.node.verify.GraphCheck;
import io.skep.swarm.secret.ContentKind;
import io.skep.swarm.secret.ContentType;
import io.skep.swarm.secret.FileEdits;
import io.skep.swarm.service.ServiceType;
import io.skep.swarm.service.block.ServiceBlock;
import io.skep.swarm.service.database.InitializedDatabases;
import io.skep.swarm.service.database.SecondServers;
import io.skep.swarm.service.hold.HoldRules;
import io.skep.swarm.service.image.ImagesBeforeRollouts;
import io.skep.swarm.service.image.MovingTags;
import io.skep.swarm.service.image.NodeImagesType;
import io.skep.swarm.service.image.RenewLogins;
import io.skep.swarm.service.image.SettleImages;
import io.skep.swarm.service.image.StaleCredentials;
import io.skep.swarm.service.release.ReleaseRules;
import io.skep.swarm.service.rules.CertificateLimits;
import io.skep.swarm.service.rules.ContentInUse;
import io.skep.swarm.service.rules.DistinctPorts;
import io.skep.swarm.service.rules.FreeNamesAndSubnets;
import io.skep.swarm.service.rules.JobsAfterOutages;
import io.skep.swarm.service.rules.NetworkReplacementWarning;
import io.skep.swarm.service.rules.ProtectIngress;
import io.skep.swarm.service.rules.SeparatedServices;
import io.skep.swarm.service.rules.SubnetCapacity;
import io.skep.swarm.service.rules.SwarmHandovers;
import io.skep.swarm.service.rules.UndeclaredObjects;
import io.skep.swarm.service.writer.SecondWriters;
import io.skep.swarm.stack.DataAmongSources;
import io.skep.swarm.stack.LostValues;
import io.skep.swarm.stack.RenamedStacks;
import io.skep.swarm.stack.RereadValues;
import io.skep.swarm.stack.StackBlock;
import io.skep.swarm.volume.DeclaredVolumeType;
import io.skep.swarm.volume.MoveSetup;
import io.skep.swarm.volume.StrandedCopies;
import io.skep.swarm.volume.VolumeBlock;
import io.skep.swarm.volume.VolumeChecks;
import io.skep.swarm.volume.VolumeImpact;
import io.skep.swarm.volume.VolumeSurvey;
import io.skep.swarm.volume.VolumeWriters;
import io.skep.swarm.volume.VolumesAroundHosts;
import io.skep.swarm.volume.backup.AbandonedBackups;
import io.skep.swarm.volume.backup.LastBackupsFirst;
import io.skep.swarm.volume.backup.RetentionSurvey;
import io.skep.swarm.volume.bind.BindSourcesAroundServices;
import io.skep.swarm.volume.bind.BindSurvey;
import io.skep.swarm.volume.bind.MissingBindSources;
import io.skep.swarm.volume.copy.StrandedCopy;
import io.skep.swarm.volume.implied.LostVolumes;
import io.skep.swarm.volume.successor.EmptyStarts;
import io.skep.swarm.volume.successor.FileLosses;
import io.skep.swarm.volume.successor.MountSurvey;
import io.skep.swarm.volume.undeclared.AnonymousVolumes;
import io.skep.swarm.volume.undeclared.HoldTask;
import io.skep.swarm.volume.undeclared.IgnoredVolumeOptions;
import io.skep.swarm.volume.undeclared.KeepTaskFiles;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The entry point of the swarm module. Provides its resource types, the topology blocks that declare them, and the
 * rules that order their steps.
 */
public final class SwarmTypes {

    private SwarmTypes() {}

    /**
     * Returns the module's resource types.
     *
     * @param outageSteps the steps that a node's engine needs around an outage
     * @param deletesMachines accepts the names of the drivers that delete a host's machine with the host
     */
    public static List<ResourceType> resources(
            OutageSteps outageSteps,
            BuilderSetup builderSetup,
            Predicate<String> deletesMachines,
            StrandedCopy.TimerRemoval timers,
            MoveSetup moveSetup) {
        SwarmTeardown teardown = new SwarmTeardown(deletesMachines);
        return List.of(
                new SwarmType(RecoveryOperations.stepTypes(), teardown),
                new NodeType(outageSteps, teardown),
                new LegacyType(),
                new ConfigNetworkType(),
                new NetworkType(),
                new ContentType(ContentKind.SECRET),
                new ContentType(ContentKind.CONFIG),
                new DeclaredVolumeType(timers, moveSetup),
                new ImageType(builderSetup, teardown),
                new NodeImagesType(teardown),
                new ServiceType(
                        (service, plan) -> Stream.of(
                                        HoldTask.plan(service, plan),
                                        KeepTaskFiles.plan(service, plan),
                                        ImagesBeforeRollouts.plan(service, plan))
                                .<Step>flatMap(List::stream)
                                .toList(),
                        (service, plan) -> Stream.concat(
                                        SettleImages.plan(service, plan).stream(),
                                        RenewLogins.plan(service, plan).stream())
                                .toList()));
    }

    /**
     * Returns the block types {@code swarm config_network network secret config volume image service stack}. A host's
     * membership in a swarm or a legacy swarm is declared inside its {@code host} block instead.
     */
    public static List<BlockType> blocks() {
        return List.of(
                new SwarmBlock(),
                ConfigNetworkType.block(),
                NetworkType.block(),
                ContentType.block(ContentKind.SECRET),
                ContentType.block(ContentKind.CONFIG),
                new VolumeBlock(),
                new ImageBlock(),
                new ServiceBlock(),
                new StackBlock());
    }

    /**
     * Returns the ordering rules and checks. The planner runs them by {@link OrderRule.Stage}, and each rule names its
     * own stage.
     *
     * <p>No rule may rely on its position in this list. A rule that needs another's edges must have a later stage.
     * Within a stage, the position decides only the order of the diagnostics, and which of two conflicting preferred
     * edges is kept. A new rule can therefore go anywhere, best beside those on the same subject.
     */
    public static List<OrderRule> rules() {
        return List.of(
                new ForbidSwarmReplacement(),
                new RequireQuorum(),
                new ForgottenHosts(),
                new PlacementWarnings(),
                new RenamedStacks(),
                new LostValues(),
                new RereadValues(),
                new EmptyStarts(),
                new StartFirstNeedsCapacity(),
                new InitializedDatabases(),
                new SecondServers(),
                new CertificateLimits(),
                new LastBackupsFirst(),
                new TeardownOrder(),
                new VolumeChecks(),
                new VolumeWriters(),
                new SecondWriters(),
                new AnonymousVolumes(),
                new FileLosses(),
                new DataAmongSources(),
                new KeepTaskFiles.First(),
                new HoldTask.First(),
                new LostVolumes(),
                new VolumesAroundHosts.Moves(),
                new VolumesAroundHosts(),
                new StrandedCopies(),
                new AbandonedBackups(),
                new EngineBeforeSwarm(),
                new LegacyBeforeSwarmMode(),
                new ManagerCountCheck(),
                new OutageOrder(),
                new AroundOutages(),
                new CutOffNodes(),
                new GraphCheck(),
                new FreeNamesAndSubnets(),
                new SwarmHandovers(),
                new ImagesBeforeRollouts(),
                new RequireManagerUnlock(),
                new TokensAfterJoins(),
                new SettingsAfterNodes(),
                new ServicesAroundNodes(),
                new JobsAfterOutages(),
                new ProtectIngress(),
                new ContentInUse(),
                new HoldRules(),
                new ReleaseRules(),
                new NetworkReplacementWarning(),
                new UnmanagedNetworkUsers(),
                new StandaloneCollisions(),
                new IgnoredVolumeOptions(),
                new DistinctPorts(),
                new UndeclaredObjects(),
                new SeparatedServices(),
                new DistinctSubnets(),
                new SubnetCapacity(),
                new BuildsBeforeDisruptions(),
                new BindSourcesAroundServices(),
                new MissingBindSources());
    }

    /** Returns the extra reads that the rules and forecasts need. */
    public static List<Survey<?>> surveys() {
        return List.of(
                SwarmSurveys.AFTER_REFRESH,
                SwarmSurveys.FOR_OUTAGES,
                MovingTags.SURVEY,
                InitializedDatabases.SURVEY,
                ImagesBeforeRollouts.SURVEY,
                StaleCredentials.SURVEY,
                RenewLogins.SURVEY,
                StrandedCopies.SURVEY,
                ReturnedHosts.SURVEY,
                BindSurvey.SURVEY,
                VolumeSurvey.SURVEY,
                MountSurvey.SURVEY,
                AnonymousVolumes.SURVEY,
                AnonymousVolumes.COMMAND_SURVEY,
                DataAmongSources.SURVEY,
                DataAmongSources.COMMAND_SURVEY,
                AbandonedBackups.SURVEY,
                SwarmSurveys.FOR_COMMANDS,
                UnmanagedNetworkUsers.SURVEY,
                UndeclaredObjects.SURVEY,
                StandaloneCollisions.SURVEY,
                IgnoredVolumeOptions.SURVEY);
    }

    /** Returns what a plan records about its consequences. */
    public static List<Forecast> forecasts() {
        return List.of(
                SwarmImpact.FORECAST,
                new HostForecast(),
                new TaskFilesForecast(),
                new MovingTags(),
                VolumeImpact.FORECAST,
                new RetentionSurvey(),
                new FileEdits(),
                new SuccessorNames());
    }
}
