-- a dump; it's written by hand
/*!40101 SET NAMES utf8mb4 */;
CREATE TABLE `xxl_job_info` (
  `id` int(11) NOT NULL, `job_desc` varchar(255) COMMENT '描述, (x)', `alarm_email` varchar(255), `schedule_type` varchar(50),
  `schedule_conf` varchar(128), `misfire_strategy` varchar(50), `executor_route_strategy` varchar(50), `executor_param` varchar(512),
  `executor_block_strategy` varchar(50), `executor_timeout` int, `executor_fail_retry_count` int, `glue_type` varchar(50),
  `glue_source` mediumtext, `child_jobid` varchar(255), `trigger_status` tinyint, PRIMARY KEY (`id`)
);
INSERT INTO `xxl_job_user` VALUES (1,'admin','not-to-be-copied');
INSERT INTO `xxl_job`.`xxl_job_info` VALUES
(1,'每日 对账','ops@example.com','CRON','0 0 2 ? * 6#3','FIRE_ONCE_NOW','SHARDING_BROADCAST','it''s','DISCARD_LATER',600,2,'GLUE_SHELL','#!/bin/bash\necho \"${1}\" \'$2\'\n','2,4',1),
(2,'清理',NULL,'CRON','0 0 0 * * ? *','DO_NOTHING','FIRST','','SERIAL_EXECUTION',0,0,'GLUE_PYTHON',_utf8mb4'print(1)','',0),
(3,'清理','','FIX_RATE','90','DO_NOTHING','ROUND','','COVER_EARLY',0,0,'GLUE_NODEJS',0x31,'4',0),
(4,'两个父任务','','NONE','','DO_NOTHING','FIRST','','SERIAL_EXECUTION',0,0,'GLUE_PHP','<?php ?>','',0);
INSERT INTO xxl_job_info(id, job_desc, add_time, job_cron, executor_handler, glue_type) VALUES (5, '示例', now(), '0 0 0 * * ? *', 'orders', 'BEAN');
