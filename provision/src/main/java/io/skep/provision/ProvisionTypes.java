package io.skep.provision;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.survey.Forecast;
import io.skep.plans.core.survey.Survey;
import io.skep.provision.archive.ArchiveType;
import io.skep.provision.bundle.BundledImagesRule;
import io.skep.provision.engine.EngineBlock;
import io.skep.provision.engine.EngineSurvey;
import io.skep.provision.engine.EngineType;
import io.skep.provision.engine.NameBuilds;
import io.skep.provision.engine.rules.ImageStoreWarnings;
import io.skep.provision.engine.rules.ManagerProxyWarning;
import io.skep.provision.engine.rules.MembersKeepStorage;
import io.skep.provision.engine.rules.OverwrittenSettingsWarning;
import io.skep.provision.engine.rules.OwnersSettingsWarnings;
import io.skep.provision.engine.rules.RestartCauses;
import io.skep.provision.engine.rules.RollbackWarning;
import io.skep.provision.engine.rules.VersionWarnings;
import io.skep.provision.firewall.ClosedPortSurvey;
import io.skep.provision.firewall.FirewallType;
import io.skep.provision.firewall.FirewallsAroundMembership;
import io.skep.provision.firewall.LateFirewallWarning;
import io.skep.provision.firewall.MemberType;
import io.skep.provision.firewall.swarm.SwarmFirewallOrder;
import io.skep.provision.firewall.swarm.SwarmFirewallType;
import io.skep.provision.login.LoginCheck;
import io.skep.provision.login.Logins;
import io.skep.provision.setting.ResticCheck;
import io.skep.provision.setting.ResticSurvey;
import io.skep.provision.setting.SettingBlock;
import io.skep.provision.setting.SettingReadings;
import io.skep.provision.setting.SettingType;
import io.skep.provision.setting.SettingsCheck;
import io.skep.provision.setting.SettingsOrder;
import io.skep.provision.setting.UnitsLeaveFirst;
import io.skep.provision.setting.kind.SettingKinds;
import io.skep.provision.timer.BackupType;
import io.skep.provision.timer.JobTimersType;
import io.skep.provision.timer.NewestBackups;
import io.skep.provision.timer.PruneType;
import io.skep.provision.tls.AuthorityType;
import io.skep.provision.tls.ClientType;
import io.skep.provision.tls.topology.EnginesBeforeClients;
import io.skep.provision.tls.topology.RevocationRule;
import io.skep.provision.tls.topology.SigningKeyRule;
import io.skep.provision.tls.topology.TlsBlock;
import io.skep.provision.wireguard.HandshakesLast;
import io.skep.provision.wireguard.TunnelCheck;
import io.skep.provision.wireguard.TunnelsAroundMembership;
import io.skep.provision.wireguard.WireGuardBlock;
import io.skep.provision.wireguard.WireGuardType;
import java.util.List;
import java.util.stream.Stream;

/** Lists the resource types, block types and ordering rules that the provision module contributes. */
public final class ProvisionTypes {

    private ProvisionTypes() {}

    /** Returns the resource types. */
    public static List<ResourceType> resources() {
        Stream<ResourceType> settings = SettingKinds.all().stream().map(SettingType::new);
        return Stream.concat(
                        Stream.of(
                                new EngineType(),
                                new ArchiveType(NameBuilds::plan),
                                new AuthorityType(),
                                new ClientType(),
                                new FirewallType(),
                                new MemberType(),
                                new SwarmFirewallType(),
                                new WireGuardType(),
                                new PruneType(),
                                new BackupType(),
                                new JobTimersType()),
                        settings)
                .toList();
    }

    /**
     * Returns the top-level block types: {@code engine}, {@code tls} and the host settings. A
     * top-level {@code engine} block is only a profile. A host's engine is configured inside its
     * host block.
     */
    public static List<BlockType> blocks() {
        Stream<BlockType> settings = SettingKinds.all().stream().map(SettingBlock::new);
        return Stream.concat(Stream.of(new EngineBlock(), new TlsBlock(), new WireGuardBlock()), settings)
                .toList();
    }

    /** Returns the ordering rules and checks. The planner runs them by their stages. */
    public static List<OrderRule> rules() {
        return List.of(
                new EnginesBeforeClients(),
                new FirewallsAroundMembership(),
                new SwarmFirewallOrder(),
                new SettingsOrder(),
                new UnitsLeaveFirst(),
                new LateFirewallWarning(),
                new TunnelCheck(),
                new TunnelsAroundMembership(),
                new HandshakesLast(),
                new SigningKeyRule(),
                new RevocationRule(),
                new LoginCheck(),
                new OverwrittenSettingsWarning(),
                new BundledImagesRule(),
                new ManagerProxyWarning(),
                new ImageStoreWarnings(),
                new RollbackWarning(),
                new MembersKeepStorage(),
                new VersionWarnings(),
                new OwnersSettingsWarnings(),
                new SettingsCheck(),
                new ResticCheck());
    }

    /** Returns the extra reads that the rules and forecasts need. */
    public static List<Survey<?>> surveys() {
        return List.of(Logins.SURVEY, EngineSurvey.SURVEY, SettingReadings.SURVEY, ResticSurvey.SURVEY);
    }

    /** Returns what a plan records about its consequences. */
    public static List<Forecast> forecasts() {
        return List.of(new RestartCauses(), new ClosedPortSurvey(), new NewestBackups());
    }
}
