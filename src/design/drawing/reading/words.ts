/** The everyday words by which we recognize a box. Those that mean several things leave the decision to the rest. */
import type { VocabularyEntry } from './senses.ts';

export const WORDS: readonly VocabularyEntry[] = [
  // People and their devices.
  [
    'last',
    { users: 8 },
    `user, customer, visitor, person, people, human, actor, you, administrator, owner, reviewer, partner, shopper, buyer, seller, bidder,
    rider, passenger, courier, player, viewer, author, creator, student, teacher, instructor, learner, patient, doctor, clinician,
    nurse, guest, employee, staff, operator, analyst, merchant, tenant, member, caller, recipient, recruiter, candidate, applicant,
    alice, bob, carol, designer, auditor, advertiser, citizen, resident, farmer, trader, researcher, developer, engineer, crowd, traffic, request, {user|client} {input|query},
    cli, curl, postman, insomnia, load generator, load test, locust, k6, jmeter, sensor, kiosk, camera, esp32, arduino,
    usuario, cliente, utilisateur, benutzer, nutzer, utente, pengguna, người dùng, пользователь, клиент,
    用户, 管理员, ユーザー, 사용자`,
  ],
  [
    'generic',
    { users: 8 },
    `browser, mobile, phone, smartphone, device, tablet, laptop, desktop, ios, android, iphone, smart tv, wearable,
    {mobile|ios|android|client|desktop|native|flutter|rider|driver|customer|consumer} {app|application},
    navegador, navigateur, trình duyệt, браузер, 浏览器, ブラウザ, 브라우저`,
  ],
  [
    'last',
    { users: 7, service: 3 },
    'client, sdk, admin, driver, sender, uploader, reader, editor, 客户端, クライアント, 클라이언트',
  ],
  [
    'generic',
    { frontend: 7 },
    `frontend, presentation, ui, gui, tui, spa, pwa, website, webpage, {user|web|chat} interface, admin panel, backoffice, storefront, webview,
    {browser|chrome} extension, mini app, api client, client api, client api service, client side, client side service,
    前端, 页面, 小程序, 管理端, フロントエンド, 프론트엔드, фронтенд`,
  ],
  ['generic', { frontend: 6, service: 3 }, 'web app, web application'],
  ['last', { frontend: 5, service: 3 }, 'web, app, application, interface, producer, publisher'],
  ['last', { frontend: 7, service: 3 }, 'dashboard, portal, console, page, screen, view, form, widget, panel'],
  ['last', { frontend: 5, service: 3 }, 'components, hooks, {auth|cart|theme|react} context'],
  ['last', { frontend: 5, 'outside-service': 3 }, 'site, source'],

  // Entry points.
  [
    'telling',
    { cdn: 9 },
    'cdn, cdn cache, content delivery network, edge {cache|network|location|server|pop}, origin shield, static hosting',
  ],
  [
    'telling',
    { balancer: 9 },
    `load balancer, load balancing, balancer, lb, reverse proxy, ingress, {ingress|nginx} controller, traffic manager, vip,
    target group, balanceador, балансировщик, 负载均衡, 反向代理, ロードバランサー, 로드밸런서`,
  ],
  ['telling', { balancer: 7, service: 4 }, 'proxy'],
  [
    'telling',
    { gateway: 9 },
    'api gateway, api gateway websocket, api gw, api 网关, api management, waf, function url, web application firewall, rate limiter, rate limiting, {token|leaky} bucket',
  ],
  [
    'telling',
    { gateway: 8, 'connection-server': 4, 'outside-service': 4, service: 4 },
    'gateway, gw, шлюз, 网关, ゲートウェイ, 게이트웨이',
  ],
  [
    'telling',
    { network: 9 },
    `dns, {geo|latency|latency based} routing, geo router, anycast, gslb, firewall, {internet|nat|transit|vpn} gateway, igw, nat, vpn, vpc {endpoint|connector|link|peering}, private endpoint,
    tunnel, clusterip, nodeport, security group, network policy, elastic ip, egress ip, circuit breaker, 防火墙`,
  ],
  [
    'last',
    { network: 6 },
    'internet, network, vpc, vnet, cors, {xss|csrf|ddos} protection, 互联网, インターネット, 인터넷',
  ],
  ['last', { network: 4 }, 'tls, ssl, https'],

  // Compute.
  [
    'generic',
    { service: 6, function: 3, 'connection-server': 3, worker: 1, 'outside-service': 1 },
    `service, svc, srv, microservice, server, backend, monolith, pod, container, instance, node, vm, runtime, endpoint, route,
    {web|app|application} server, auto scaling group, lbs, rest, grpc, graphql, java, python, rust, servicio, serviço, servidor, serveur, сервис, сервер,
    бэкенд, 服务, 后端, 接口, サーバー, サービス, バックエンド, 서버, 서비스, 백엔드`,
  ],
  ['generic', { service: 6, 'outside-service': 3, function: 3 }, 'api, {email|mail|sms} service'],
  [
    'telling',
    { service: 8, function: 4 },
    `bff, controller, handler, middleware, logic, module, crate, repository, dao, orm, orchestrator, connection pool, data access,
    mcp server, use case, browser automation`,
  ],
  [
    'last',
    { service: 7, worker: 4, function: 3, 'outside-service': 2.5, operations: 2.5 },
    'agent, bot, chatbot, assistant, engine, manager, router, guard, filter, pipeline, workflow, sandbox',
  ],
  ['last', { service: 7, 'outside-service': 3, database: 3, 'key-value-store': 3 }, 'model'],
  ['last', { service: 5, 'outside-service': 3 }, 'auth'],
  ['last', { service: 7, 'outside-service': 3 }, 'adapter, wrapper, connector, abstraction, sidecar, plugin, tool'],
  ['telling', { worker: 9, function: 5 }, 'worker'],
  [
    'telling',
    { worker: 8, function: 4 },
    'consumer, subscriber, transcoder, indexer, crawler, etl, cdc, outbox relay, {job|task} runner, воркер, 消费者, 워커',
  ],
  ['telling', { worker: 7, service: 5, function: 3 }, 'processor, executor'],
  ['last', { worker: 8 }, 'job, cronjob, scheduler, schedule, timer, daemon, {background|scheduled} task, 定时任务'],
  ['qualifier', { worker: 8 }, 'cron'],
  ['telling', { function: 8 }, 'function, serverless, faas, 云函数'],
  [
    'telling',
    { 'connection-server': 9 },
    '{websocket|ws|socket|connection|chat|realtime|sse|signaling} {server|gateway|hub}, websocket {service|handler|api}',
  ],
  ['last', { 'connection-server': 7 }, 'websocket, ws, sse connection'],
  ['last', { 'connection-server': 5 }, 'sse'],

  // Other people's services.
  [
    'telling',
    { 'outside-service': 9 },
    `payment {gateway|processor|network|rail}, {sms|email|push} gateway, {email|mail|sms} delivery, card network, psp, smtp,
    {crm|erp|legacy|banking|partner} system, identity authority, geocoder`,
  ],
  ['telling', { 'outside-service': 7, service: 3 }, 'provider, vendor, supplier, saas, proveedor, provedor'],
  [
    'last',
    { 'outside-service': 6 },
    'websites, bank, llm, email, mail, sms, push, push notification, integration, crm, erp, lms, idp, oauth, sso, ldap, blockchain, 大模型',
  ],
  [
    'qualifier',
    { 'outside-service': 7 },
    'external, third party, 3rd party, externo, externa, externe, 外部, 第三方, 외부',
  ],
  ['qualifier', { 'outside-service': -7 }, 'local, internal, autoscaled, self-hosted, on-prem, in-house, 本地'],

  // Data stores.
  ['telling', { cache: 9 }, 'cache, cached, caching, lru, кэш, кеш, 缓存, キャッシュ, 캐시'],
  ['qualifier', { cache: 5 }, 'in-memory'],
  [
    'telling',
    { database: 8, 'key-value-store': 6, 'search-index': 6, cache: 5, 'object-store': 3 },
    `database, db, datastore, persistence, datenbank, {banco|base} de {dados|datos|données}, cơ sở dữ liệu, база данных, бд,
    数据库, データベース, 데이터베이스`,
  ],
  [
    'telling',
    { database: 9 },
    'sql, rdbms, oltp, olap, tsdb, data warehouse, dwh, read replica, replica set, materialized view',
  ],
  [
    'telling',
    { database: 6, 'key-value-store': 4.5, 'search-index': 4.5, 'object-store': 5, cache: 4.5, 'device-storage': 4 },
    'store, storage, almacenamiento, armazenamento, stockage, хранилище, 存储, ストレージ, 저장소, 스토리지',
  ],
  ['telling', { database: 6, service: 4 }, '{database|db|data|storage|persistence} layer'],
  [
    'last',
    { database: 7, 'key-value-store': 3 },
    'primary, replica, standby, master, slave, shard, table, outbox, 主库, 从库',
  ],
  ['last', { database: 6, operations: 5 }, 'audit {log|trail}'],
  ['last', { database: 4 }, 'data, dataset, record, schema, collection, warehouse'],
  ['telling', { 'key-value-store': 9 }, 'nosql, key-value, kv, document {store|database}, wide column'],
  ['qualifier', { 'key-value-store': 4 }, '{partitioned|sharded} by key'],
  [
    'telling',
    { 'object-store': 9 },
    `{object|blob|file|cloud|media|image} {store|storage}, bucket, blob, data lake, lakehouse, filesystem, file share, nas, local disk,
    volume, volumen, pvc, {static|dist|build} {asset|file}, 对象存储, 文件存储, 文件系统`,
  ],
  [
    'generic',
    { 'object-store': 4 },
    'files, folder, {project|task|agent} workspace, images, photos, videos, uploads, assets, attachments, csv, parquet',
  ],
  ['generic', { 'object-store': 3 }, 'file, image, photo, video, media, upload, asset, attachment, artifact, pdf'],
  ['last', { 'object-store': 5 }, 'txt, md, jsonl, xlsx'],
  ['telling', { 'device-storage': 7, 'object-store': 5 }, 'local storage'],
  [
    'telling',
    { 'search-index': 9 },
    'search {index|engine|cluster|shard|replica}, vector {db|database|store|storage|index|search}, 搜索引擎, 向量库, 向量数据库',
  ],
  ['last', { 'search-index': 6, cache: 3.5, 'key-value-store': 3.5, database: 3 }, 'index'],
  ['last', { 'search-index': 6 }, 'knowledge base, 知识库'],
  [
    'telling',
    { queue: 8, log: 6 },
    'queue, mq, dlq, frontier, {message|task|job|queue|iot} broker, message bus, fila, cola, очередь, 队列, キュー, 큐',
  ],
  ['telling', { queue: 6, log: 4.5, service: 4 }, 'broker, bus, messaging'],
  ['last', { queue: 5, 'outside-service': 3 }, 'exchange'],
  [
    'telling',
    { log: 8, queue: 5 },
    'topic, event {bus|broker|log|stream}, pubsub, {commit|write-ahead|append-only|replicated} log',
  ],
  ['last', { log: 5.5, service: 2 }, 'stream, event'],

  // What carries no users' requests.
  [
    'telling',
    { operations: 9 },
    `observability, telemetry, tracing, logging, alerting, alarm, apm, siem, ci cd, {ci|cd|build|deployment|release} pipeline,
    {container|docker|image|service|schema|artifact} registry, {docker|container} image, service discovery, discovery server,
    service mesh, config {server|service|map|file}, flow log, bastion, backup, dump, autoscaler, kubelet,
    {git|github|gitlab} {mirror|repo|repository}, {log|logs|metric|metrics} {aggregator|aggregation|collector|collection|server},
    {node|metric|pg|postgres|redis|nginx} exporter, container orchestration, {init|migration|seed} {job|container},
    监控, 日志, 注册中心, 配置中心, 모니터링`,
  ],
  ['telling', { operations: 8, service: 5 }, 'monitoring'],
  [
    'last',
    { operations: 6, service: 3 },
    `logger, metric, trace, deploy, secret, certificate, devops, git, github, gitlab, config, configuration, env, yaml, yml, toml,
    snapshot, auto scaling, hpa, health {check|checker}, bundle, migration`,
  ],
  ['last', { operations: 6, service: 3, log: 3 }, 'log'],
  ['last', { operations: 8 }, 'ci, cd'],
  ['last', { operations: 5, service: 4 }, 'alert, audit, security, exporter'],
  ['last', { service: 5, operations: 4 }, 'monitor, registry'],
  [
    'last',
    { note: 7.5 },
    `legend, note, response, return, result, output, package, library, lib, dto, util, type,
    source code, codebase, documentation, vector embedding`,
  ],
];
