/** Cron schedules, and what runs on them: the backups of volumes with their snapshots, and scheduled jobs. */
@NullMarked
package io.skep.plans.schedule;

import org.jspecify.annotations.NullMarked;
