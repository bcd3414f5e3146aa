package io.skep.swarm.warning;

import io.skep.plans.hcl.diagnostic.Risk;
import io.skep.plans.warning.WarningType;

/** The warnings about volumes and their backups. */
public final class VolumeWarnings {
    public static final WarningType DATA_LEFT_BEHIND = WarningType.hazard(
                    Risk.DATA,
                    "local-data-left-behind",
                    "Local volume data may be left behind",
                    "A task that uses a local volume or a bind mount may move to another node. A swarm moves tasks but"
                            + " not their data, so the task starts without it. The data stays on the former node.",
                    "Declare the volume in a `volume` block, or first constrain the service to the node that `skep ps`"
                            + " shows. If the service is meant to move, copy the data first. Accept the warning for data that the"
                            + " service can do without, such as a cache.")
            .outsidePlans();

    public static final WarningType OPTIONS_IGNORED = WarningType.hazard(
            Risk.DATA,
            "volume-options-ignored",
            "A volume keeps its old options",
            "Docker uses a mount's volume driver and options only to create the volume. A node that can run the"
                    + " service already has a volume of that name with other ones, so a task there reads and writes the"
                    + " old location.",
            "Give the volume a new name. The old volume and its data stay. To keep the name, remove the"
                    + " service, and then the volume with `docker volume rm` on those hosts.");

    public static final WarningType CONSTRAINT_IGNORED = WarningType.hazard(
            Risk.DATA,
            "volume-constraint-ignored",
            "Service may not follow its volume",
            "skep keeps a service on the host of its declared volume with a constraint. This service ignores"
                    + " changes to its constraints, and the source of a mount is unknown until apply. If that names a"
                    + " declared volume, the tasks may start without its data.",
            "Remove `constraints` from `ignore_changes`.");

    public static final WarningType MOVED_APART = WarningType.hazard(
                    Risk.OUTAGE,
                    "volumes-moved-apart",
                    "Service waits for its other volumes",
                    "A plan with `-target` or `-exclude` moves some of the volumes of a service, and leaves out others."
                            + " The service can run nowhere until all of them are on one host.",
                    "Target all of its volumes, or plan without `-target` and `-exclude`.")
            .outsidePlans();

    public static final WarningType DATA_OUTSIDE_VOLUME = WarningType.hazard(
            Risk.DATA,
            "data-outside-volume",
            "Data is outside its declared volume",
            "A task runs without the constraint of its declared volume, on another host, and writes to an"
                    + " undeclared volume of the same name there. The constraint takes the service away from that data, to"
                    + " a copy that may be empty.",
            "To keep that data and give up the declared copy, set the volume's `host` to the task's host, and"
                    + " apply with `-replace` for the volume.");

    public static final WarningType START_FIRST = WarningType.hazard(
            Risk.DATA,
            "start-first-on-volume",
            "Old and new task share a volume",
            "A service that can write to a declared volume has the update or rollback order `start-first`, so"
                    + " the old and the new task write to it at once. That corrupts a database, or any program that"
                    + " expects to be the only writer.",
            "Use the order `stop-first`, or mount the volume read-only. Accept the warning if the service is"
                    + " made to share its files.");

    public static final WarningType SHARED_BY_REPLICAS = WarningType.hazard(
            Risk.DATA,
            "replicas-share-volume",
            "Replicas share a volume",
            "The plan gives several replicas to a service that can write to a declared volume. They all run on"
                    + " the volume's host and share its files. That corrupts a database, or any program that expects to be"
                    + " the only writer.",
            "Set `replicas = 1`, unless the service is made to share its files.");

    public static final WarningType SEPARATE_BACKUPS = WarningType.notice(
                    "separate-volume-backups",
                    "Volumes are backed up separately",
                    "A service writes to several volumes that are backed up. Their snapshots are taken and restored one"
                            + " by one, so files that belong together, such as a database and its write-ahead log, may not match"
                            + " after a restore. Only a plan that changes the service or one of the backups says so.",
                    "Keep such files in one volume, or back up a dump. Accept the warning if the volumes are"
                            + " independent.")
            .outsidePlans();

    public static final WarningType OLD_COPY_RETURNS = WarningType.notice(
            "old-copy-returns",
            "Volume gets its data back",
            "The block of a removed volume is back, and its host has kept the data as an old copy. The plan"
                    + " brings that copy back.",
            "To start with an empty volume instead, apply with `-replace` for the volume.");

    public static final WarningType OLD_COPY_NOT_USED = WarningType.hazard(
            Risk.DATA,
            "old-copy-not-used",
            "Old copy is not used",
            "A new or lost volume starts empty or from a snapshot, although a host has an old copy of it that"
                    + " is newer than any good snapshot.",
            "To use that data, run `skep volume restore` with `-copy` after the apply.");

    public static final WarningType STRANDED_COPY_LEAVES = WarningType.hazard(
            Risk.DATA,
            "stranded-copy-leaves",
            "Host leaves with a stranded copy",
            "The plan removes a host that was once given up, and that still has its own copy of a volume. The last"
                    + " writes to that copy may exist nowhere else.",
            "Save what you need, and run `skep volume erase` before the apply. On a server that has already left,"
                    + " remove the `skep-keeper` container that mounts the copy, and then the volume.");

    public static final WarningType SNAPSHOTS_OF_OTHER_NAME = WarningType.hazard(
            Risk.DATA,
            "snapshots-of-other-name",
            "Snapshots exist under another name",
            "A new volume starts empty, but its repository has snapshots of another volume or topology. They"
                    + " may be this volume's data from before a renaming. skep does not restore them by itself, because"
                    + " another cluster may share the repository.",
            "If they are its data, run `skep volume restore` with `-snapshot` after the apply.");

    public static final WarningType VOLUME_RENAMED = WarningType.hazard(
            Risk.DATA,
            "volume-renamed",
            "Volume seems to be renamed",
            "The plan removes a volume, and mounts a new, empty one at the same path. The service starts"
                    + " without its data.",
            "To keep the data, set `name` in the new block to the former name, mount that name, and add a"
                    + " `moved` block.");

    public static final WarningType REPOSITORY_NOT_CHECKED = WarningType.hazard(
                    Risk.DATA,
                    "repository-not-checked",
                    "Repository is not checked",
                    "The plan creates a volume but leaves out its backup. The volume starts empty even if the"
                            + " repository has its data, and its first backup then becomes the newest snapshot.",
                    "To restore that data, plan without `-exclude`.")
            .outsidePlans();

    public static final WarningType SNAPSHOTS_NOT_RESTORED = WarningType.hazard(
            Risk.DATA,
            "snapshots-not-restored",
            "Snapshots are not restored",
            "The repository of a new volume has snapshots of an earlier volume of that name, but none is"
                    + " restored: none is good, the host already has a Docker volume of that name, or you used `-replace`."
                    + " skep keeps them, but the first backup of the new volume becomes the newest.",
            "To use one, list them with `skep volume snapshots` after the apply, and run `skep volume restore`"
                    + " with `-snapshot`.");

    public static final WarningType SNAPSHOTS_LEFT_BEHIND = WarningType.hazard(
            Risk.DATA,
            "snapshots-left-behind",
            "Snapshots stay in the former repository",
            "The plan changes the `repository` of a volume's backups. The former repository has good snapshots of"
                    + " the volume, and the new one has none or cannot be read. Apply initializes a repository that does"
                    + " not exist, and a restore looks only there.",
            "Check the repository for a typo. If it is right, run `skep volume backup` after the apply, or first"
                    + " bring the snapshots along with `restic copy`.");

    public static final WarningType BACKUPS_END = WarningType.hazard(
            Risk.DATA,
            "backups-end",
            "Volume is no longer backed up",
            "The plan removes the `backup` block of a volume that stays. Its snapshots remain in the repository,"
                    + " but skep cannot restore them without the block, not even if the volume's host is lost.",
            "Put the block back, unless the volume needs no backups any more.");

    public static final WarningType SECOND_APPLY_NEEDED = WarningType.hazard(
            Risk.DATA,
            "volume-needs-second-apply",
            "Volume gets its data in a second apply",
            "A host has an old copy of a new volume with backups, as after a destroy, but no host can read the"
                    + " repository yet. If the apply finds a snapshot there, it stops before the volume and its services,"
                    + " and the next plan offers the data. Otherwise the volume starts empty.",
            "Apply twice. To start with an empty volume instead, apply with `-replace` for the volume.");

    public static final WarningType NEW_VOLUME_RESTORED = WarningType.notice(
            "new-volume-restored",
            "Volume is restored from a backup",
            "The repository of a new volume has snapshots of an earlier volume of that name, as after a"
                    + " destroy. The plan fills the volume from the newest good one.",
            "To start with an empty volume instead, apply with `-replace` for the volume.");

    public static final WarningType LOST_VOLUME_RESTORED = WarningType.hazard(
            Risk.DATA,
            "lost-volume-restored",
            "Volume is restored from a backup",
            "No host has the data of a declared volume any more. The plan restores its newest good snapshot,"
                    + " and what was written after that is lost.",
            "If the volume's host can be brought back, do that first and plan again. To start with an empty"
                    + " volume instead, apply with `-replace` for the volume.");

    public static final WarningType LOST_HOST_MAY_RUN = WarningType.hazard(
            Risk.DATA,
            "lost-host-may-run",
            "Lost host may still be running",
            "A silent host that a plan gives up may only be cut off. Swarm cannot stop its tasks meanwhile, and"
                    + " clients that reach it write to its old data.",
            "Power the host off, which ends its tasks for good. Until then, take it out of DNS.");

    public static final WarningType VOLUME_STAYS_ON_LOST_HOST = WarningType.notice(
            "volume-stays-on-lost-host",
            "Volume stays on a lost host",
            "`-lost` gives up a host, but the plan leaves a declared volume on it. That volume is not"
                    + " restored, and its services stay down.",
            "Set the volume's `host` to another one, give the host the address of a new server, or apply"
                    + " with `-replace` for the host.");

    public static final WarningType VOLUME_FORGOTTEN = WarningType.hazard(
            Risk.DATA,
            "volume-no-longer-managed",
            "Volume is no longer managed",
            "A `removed` block takes a volume out of the state. Its data stays on its host, but nothing keeps"
                    + " the services that mount it there, so they may start elsewhere without it. A backup timer stays"
                    + " too, and fails if restic is uninstalled.",
            "Constrain those services to the volume's host. To end the backups, remove the `backup` block and"
                    + " apply that first.");

    public static final WarningType COPY_OUTDATED = WarningType.hazard(
            Risk.DATA,
            "volume-copy-outdated",
            "Volume returns to an earlier copy",
            "The host to which a volume was last moved is gone, and another host still has a copy from before"
                    + " that move. The plan uses that copy, which lacks what was written since.",
            "If the volume has a later backup, run `skep volume restore` after the apply.");

    public static final WarningType BACKUP_ON_SAME_HOST = WarningType.hazard(
            Risk.DATA,
            "backup-on-same-host",
            "Backups stay on the volume's host",
            "The repository of a backup is a directory on the volume's own host. If that host is lost, the"
                    + " backups are lost with the data.",
            "Use a repository on another machine, or attach one with a `mount` block. Accept the warning if"
                    + " something else copies the directory off the host.");

    public static final WarningType BACKUP_OF_UNUSED_VOLUME = WarningType.hazard(
            Risk.DATA,
            "backup-of-unused-volume",
            "No service mounts backed-up volume",
            "A volume has a `backup` block, but no service of the topology mounts a volume of its name, so the"
                    + " backups hold none of the services' data. Often the service is in a stack, whose volumes have the"
                    + " stack's name as a prefix.",
            "Correct the volume's `name` or the mount's `source`. Accept the warning if something outside the"
                    + " topology writes to the volume.");

    public static final WarningType BACKUP_SERVICE_NOT_SET = WarningType.hazard(
            Risk.DATA,
            "backup-service-not-set",
            "Backup does not name its service",
            "A backup has a `command`, and several services mount its volume. The command may run in a task of"
                    + " any of them, where it may fail or dump the wrong data.",
            "Set `service` in the `backup` block to the one that can run the command.");

    public static final WarningType BACKUP_SERVICE_UNKNOWN = WarningType.hazard(
            Risk.DATA,
            "backup-service-unknown",
            "Backup names an unknown service",
            "No service with the name in a backup's `service` mounts the volume, so the backup's `command` is"
                    + " skipped.",
            "Set `service` to the service's name in the swarm, which for a stack's service starts with the"
                    + " stack's name.");

    public static final WarningType IMAGE_VOLUME_NOT_MOUNTED = WarningType.hazard(
                    Risk.DATA,
                    "image-volume-not-mounted",
                    "No mount covers an image volume",
                    "The image of a service has a `VOLUME` at a path that is no mount's target."
                            + " A mount above or below that path does not cover it. What a task writes there goes to an anonymous"
                            + " volume, which is not backed up or moved, and is lost with the task.",
                    "Mount a declared volume at exactly that path. If the files can be lost, add a mount there without"
                            + " a `source`, or a `tmpfs`. A stack does either with `anonymous_volumes`.")
            .outsidePlans();

    public static final WarningType DATA_IN_ANONYMOUS_VOLUME = WarningType.hazard(
                    Risk.DATA,
                    "data-in-anonymous-volume",
                    "Data is in an anonymous volume",
                    "A running task has written files to a `VOLUME` of its image that no mount covers, or to an anonymous volume of"
                            + " a Compose file. They are lost when the task ends, and a new volume at that path starts without them."
                            + " The plans and commands that may end the task warn of this. If the service has a declared volume, every plan does.",
                    "Add the lines that the warning gives, and apply. They declare the anonymous volume itself, so it keeps its files.")
            .outsidePlans();

    public static final WarningType NOT_PINNED = WarningType.hazard(
                    Risk.DATA,
                    "volume-not-pinned",
                    "Service can move away from its data",
                    "A new service with one replica writes to a local volume that no `volume` block declares, and it has no"
                            + " constraint that ties it to a node. Each node has its own volume of that name, so after a failure"
                            + " or a drain the task starts on another node with an empty one.",
                    "Declare the volume with a `host`, or set the service's `host`. Accept the warning for data that the service"
                            + " can do without, such as a cache.")
            .outsidePlans();

    private VolumeWarnings() {}
}
