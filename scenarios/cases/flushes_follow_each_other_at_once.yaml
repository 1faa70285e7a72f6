# Each write fills a memtable, and syncs take exactly 40 ms. Repairs keep the disk of n1 flushing
# for more than a request's time: that is overload, in which no answer is promised.
name: flushes_follow_each_other_at_once
duration: 65425045549ns
converge_within: 4m
seed_offset: 40
cluster:
  clock_bound: 0
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  gossip_interval: 200ms
  anti_entropy_interval: 1s
  handoff_interval: 1s
  store: {compression: none, log_segment: 64KiB, memtable: 32, cache: 32, block: 32}
  partitions: 2
  request_timeout: 1s
network: {link: {latency: {low: 126us}}}
disk:
  write_latency: {low: 2400ns}
  read_latency: {low: 100us}
  sync_latency: {low: 40ms}
  unsynced: lost
clients:
  - {name: writer, count: 2, keys: 1}
  - {name: flow, count: 3, key_prefix: kf, keys: 200}
operations:
  - {at: 897381ns, client: flow3, node: n2, put: kf0}
  - {at: 3369200ns, client: flow2, node: n1, put: kf1}
  - {at: 7659366ns, client: flow1, node: n3, delete: kf0}
  - {at: 51675567ns, client: writer1, node: n1, read: k0}
  - {at: 385391065ns, client: flow1, node: n1, put: kf2, size: 16}
  - {at: 578612919ns, client: flow3, node: n3, delete: kf0}
  - {at: 651961962ns, client: flow2, node: n2, put: kf3, size: 16}
  - {at: 2003549574ns, client: flow1, node: n1, put: kf4, size: 16}
  - {at: 2155316869ns, client: flow3, node: n3, put: kf5, size: 16}
  - {at: 3217132341ns, client: flow2, node: n2, delete: kf0}
  - {at: 5455532682ns, client: flow1, node: n1, delete: kf2}
  - {at: 5768925584ns, client: writer1, node: n1, read: k0}
  - {at: 6107534795ns, client: flow3, node: n3, delete: kf4}
  - {at: 6901828507ns, client: flow1, node: n1, put: kf6, size: 16}
  - {at: 7610424286ns, client: writer2, node: n3, read: k0}
  - {at: 8273313291ns, client: flow2, node: n2, delete: kf1}
  - {at: 9535424285ns, client: writer1, node: n2, read: k0}
  - {at: 9650879293ns, client: flow1, node: n1, delete: kf5}
  - {at: 9652519867ns, client: flow3, node: n3, put: kf7}
  - {at: 9654377300ns, client: flow1, node: n1, delete: kf7}
  - {at: 9654907338ns, client: flow2, node: n2, delete: kf5}
  - {at: 9824198518ns, client: writer1, node: n3, put: k0, size: 100}
  - {at: 10041592126ns, client: flow3, node: n1, delete: kf12}
  - {at: 10363410874ns, client: flow2, node: n2, delete: kf10}
  - {at: 10594915970ns, client: writer1, node: n3, read: k0}
  - {at: 10626197223ns, client: writer2, node: n3, read: k0}
  - {at: 10645063337ns, client: flow1, node: n1, delete: kf12}
  - {at: 10704172621ns, client: flow3, node: n1, delete: kf11}
  - {at: 11914984730ns, client: writer1, node: n1, read: k0}
  - {at: 11918442344ns, client: flow3, node: n1, put: kf13, size: 16}
  - {at: 11919001271ns, client: flow2, node: n2, put: kf14, size: 16}
  - {at: 11920123027ns, client: flow1, node: n1, delete: kf1}
  - {at: 11935630583ns, client: flow3, node: n1, put: kf15, size: 16}
  - {at: 11941897968ns, client: flow2, node: n2, delete: kf5}
  - {at: 11949725428ns, client: flow1, node: n1, delete: kf14}
  - {at: 11967639660ns, client: flow3, node: n1, put: kf106, size: 16}
  - {at: 12210542084ns, client: flow1, node: n1, put: kf17, size: 16}
  - {at: 12253784018ns, client: flow2, node: n2, put: kf15, size: 16}
  - {at: 12279764089ns, client: flow3, node: n1, put: kf18, size: 16}
  - {at: 12279764089ns, client: flow1, node: n1, put: kf7, size: 16}
  - {at: 12603096595ns, client: flow1, node: n1, put: kf19, size: 16}
  - {at: 12796634754ns, client: writer2, node: n2, read: k0}
  - {at: 12812134739ns, client: flow3, node: n1, put: kf20, size: 16}
  - {at: 13057048805ns, client: flow2, node: n2, put: kf21, size: 16}
  - {at: 14029618692ns, client: flow1, node: n1, put: kf21, size: 16}
  - {at: 14517772367ns, client: flow1, node: n1, put: kf22, size: 16}
  - {at: 14752198576ns, client: writer1, node: n1, put: k0, size: 100}
  - {at: 14814136224ns, client: flow3, node: n1, put: kf22, size: 16}
  - {at: 15132237286ns, client: writer2, node: n2, put: k0, size: 100}
  - {at: 15136179013ns, client: flow3, node: n1, put: kf20, size: 16}
  - {at: 15136455389ns, client: flow2, node: n2, put: kf23, size: 16}
  - {at: 15141536496ns, client: flow1, node: n1, put: kf24, size: 16}
  - {at: 15155114938ns, client: flow1, node: n1, put: kf25, size: 16}
  - {at: 15166133837ns, client: flow2, node: n2, put: kf26, size: 16}
  - {at: 15173197765ns, client: flow3, node: n1, delete: kf26}
  - {at: 15461846308ns, client: flow3, node: n1, put: kf27, size: 16}
  - {at: 15463060640ns, client: flow1, node: n1, put: kf28, size: 16}
  - {at: 15470269911ns, client: flow2, node: n2, delete: kf27}
  - {at: 15506021479ns, client: flow3, node: n1, put: kf29, size: 16}
  - {at: 15679216548ns, client: flow1, node: n1, put: kf30, size: 16}
  - {at: 16133593087ns, client: flow1, node: n1, delete: kf29}
  - {at: 16570613919ns, client: flow1, node: n1, put: kf31, size: 16}
  - {at: 16611361899ns, client: flow3, node: n1, put: kf32, size: 16}
  - {at: 16641437330ns, client: flow2, node: n2, delete: kf10}
  - {at: 16793110594ns, client: flow2, node: n2, put: kf33, size: 16}
  - {at: 17197755313ns, client: flow2, node: n2, delete: kf30}
  - {at: 17395576509ns, client: flow1, node: n1, put: kf33, size: 16}
  - {at: 17550015553ns, client: flow2, node: n2, put: kf34, size: 16}
  - {at: 17643920359ns, client: flow2, node: n2, put: kf35, size: 16}
  - {at: 18145975196ns, client: writer2, node: n1, put: k0, size: 100}
  - {at: 18146117168ns, client: writer1, node: n2, put: k0, size: 100}
  - {at: 18149166856ns, client: writer1, node: n1, read: k0}
  - {at: 18149827343ns, client: flow1, node: n1, put: kf35, size: 16}
  - {at: 18151892178ns, client: writer2, node: n3, put: k0}
  - {at: 18158064328ns, client: flow2, node: n2, delete: kf35}
  - {at: 18161110933ns, client: flow3, node: n1, delete: kf32}
  - {at: 18360524400ns, client: flow1, node: n1, put: kf37, size: 16}
  - {at: 18360524400ns, client: flow2, node: n2, put: kf36, size: 16}
  - {at: 18473995230ns, client: writer1, node: n3, put: k0}
  - {at: 18477817935ns, client: flow3, node: n1, put: kf38, size: 16}
  - {at: 18480679800ns, client: flow2, node: n2, delete: kf36}
  - {at: 18481253084ns, client: flow1, node: n1, put: kf39, size: 16}
  - {at: 18651429704ns, client: writer1, node: n3, read: k0}
  - {at: 18737701706ns, client: flow1, node: n1, delete: kf36}
  - {at: 19099153943ns, client: flow1, node: n1, put: kf34, size: 16}
  - {at: 19122131126ns, client: flow3, node: n1, delete: kf37}
  - {at: 19228828894ns, client: flow2, node: n2, put: kf14, size: 16}
  - {at: 19796913027ns, client: flow1, node: n1, delete: kf39}
  - {at: 20418598867ns, client: flow3, node: n1, delete: kf39}
  - {at: 21629066641ns, client: flow3, node: n1, delete: kf38}
  - {at: 21630380154ns, client: flow2, node: n2, delete: kf37}
  - {at: 21631749367ns, client: flow3, node: n1, put: kf49, size: 16}
  - {at: 21642258922ns, client: flow1, node: n1, delete: kf25}
  - {at: 21667811549ns, client: flow2, node: n2, put: kf50, size: 16}
  - {at: 21931570955ns, client: flow1, node: n1, delete: kf43}
  - {at: 21934427007ns, client: flow2, node: n2, put: kf51, size: 16}
  - {at: 21937038122ns, client: flow3, node: n1, delete: kf49}
  - {at: 21966805910ns, client: flow2, node: n2, put: kf52, size: 16}
  - {at: 21969561193ns, client: flow1, node: n1, put: kf53, size: 16}
  - {at: 22276760762ns, client: flow1, node: n1, put: kf54, size: 16}
  - {at: 22289191808ns, client: writer1, node: n3, read: k0}
  - {at: 22448004311ns, client: writer2, node: n1, put: k0, size: 100}
  - {at: 22780932866ns, client: flow3, node: n1, delete: kf54}
  - {at: 22857451287ns, client: flow2, node: n2, put: kf41, size: 16}
  - {at: 23566848396ns, client: flow1, node: n1, put: kf55, size: 16}
  - {at: 23611736259ns, client: flow1, node: n1, put: kf56, size: 16}
  - {at: 23769874377ns, client: writer2, node: n1, read: k0}
  - {at: 24427051178ns, client: flow3, node: n1, delete: kf56}
  - {at: 24818699595ns, client: flow2, node: n2, put: kf57, size: 16}
  - {at: 24825914031ns, client: flow1, node: n1, put: kf39, size: 16}
  - {at: 24831515716ns, client: flow3, node: n1, delete: kf55}
  - {at: 24837442948ns, client: flow2, node: n2, put: kf58, size: 16}
  - {at: 24838627192ns, client: flow1, node: n1, put: kf59, size: 16}
  - {at: 24874775324ns, client: flow2, node: n2, delete: kf57}
  - {at: 24910950422ns, client: flow3, node: n1, delete: kf57}
  - {at: 25149041460ns, client: flow3, node: n1, delete: kf55}
  - {at: 25149399186ns, client: flow2, node: n2, put: kf60, size: 16}
  - {at: 25155484744ns, client: flow1, node: n1, put: kf44, size: 16}
  - {at: 25300673318ns, client: flow2, node: n2, put: kf61, size: 16}
  - {at: 25633829980ns, client: flow3, node: n1, delete: kf61}
  - {at: 25887374415ns, client: writer2, node: n1, put: k0, size: 100}
  - {at: 25889540043ns, client: writer1, node: n2, put: k0, size: 100}
  - {at: 25892075909ns, client: writer1, node: n3, put: k0, size: 100}
  - {at: 25897480672ns, client: writer2, node: n2, read: k0}
  - {at: 25953492568ns, client: flow2, node: n2, delete: kf13}
  - {at: 26201158933ns, client: flow1, node: n1, put: kf62, size: 16}
  - {at: 26342689237ns, client: flow2, node: n2, delete: kf59}
  - {at: 26463559922ns, client: writer2, node: n2, put: k0, size: 100}
  - {at: 27567441663ns, client: flow3, node: n1, delete: kf1}
  - {at: 27756498540ns, client: flow1, node: n1, delete: kf48}
  - {at: 28030970651ns, client: flow2, node: n2, put: kf63, size: 16}
  - {at: 28034401776ns, client: flow1, node: n1, put: kf75, size: 16}
  - {at: 28051020927ns, client: writer2, node: n2, read: k0}
  - {at: 28059475998ns, client: flow3, node: n1, delete: kf72}
  - {at: 28089520935ns, client: writer1, node: n3, read: k0}
  - {at: 28268821742ns, client: flow2, node: n2, put: kf75, size: 16}
  - {at: 28269070142ns, client: flow1, node: n1, put: kf73, size: 16}
  - {at: 28357565553ns, client: flow1, node: n1, delete: kf75}
  - {at: 28357857037ns, client: flow2, node: n2, put: kf74, size: 16}
  - {at: 28363201143ns, client: flow3, node: n1, put: kf76, size: 16}
  - {at: 28389025618ns, client: flow1, node: n1, delete: kf68}
  - {at: 28753059410ns, client: flow3, node: n1, delete: kf72}
  - {at: 28813539415ns, client: flow2, node: n2, put: kf53, size: 16}
  - {at: 29006097892ns, client: flow1, node: n1, delete: kf75}
  - {at: 29208509124ns, client: flow1, node: n1, put: kf77, size: 16}
  - {at: 29276739919ns, client: flow2, node: n2, put: kf71, size: 16}
  - {at: 29629688961ns, client: flow3, node: n1, delete: kf77}
  - {at: 29763095892ns, client: flow2, node: n2, put: kf78, size: 16}
  - {at: 30063308187ns, client: flow2, node: n2, put: kf79, size: 16}
  - {at: 30681669173ns, client: writer1, node: n3, put: k0, size: 100}
  - {at: 30683316329ns, client: flow3, node: n1, put: kf80, size: 16}
  - {at: 30685718906ns, client: writer2, node: n2, put: k0, size: 100}
  - {at: 30687543182ns, client: flow1, node: n1, put: kf81, size: 16}
  - {at: 30692345260ns, client: flow2, node: n2, put: kf82, size: 16}
  - {at: 30705452157ns, client: flow3, node: n1, put: kf83, size: 16}
  - {at: 30719824901ns, client: flow1, node: n1, put: kf84, size: 16}
  - {at: 30780068214ns, client: flow2, node: n2, delete: kf83}
  - {at: 31044708703ns, client: flow2, node: n2, put: kf85, size: 16}
  - {at: 31136898459ns, client: flow2, node: n2, delete: kf6}
  - {at: 31182489145ns, client: flow1, node: n1, put: kf85, size: 16}
  - {at: 31184162840ns, client: writer2, node: n3, read: k0}
  - {at: 31186383816ns, client: writer2, node: n3, put: k0, size: 100}
  - {at: 31186728804ns, client: flow3, node: n1, delete: kf82}
  - {at: 31187666676ns, client: flow2, node: n2, delete: kf63}
  - {at: 31193401120ns, client: flow1, node: n1, put: kf86, size: 16}
  - {at: 31443076879ns, client: flow3, node: n1, put: kf87, size: 16}
  - {at: 31566697399ns, client: writer2, node: n1, put: k0, size: 100}
  - {at: 32186993131ns, client: flow1, node: n1, put: kf88, size: 16}
  - {at: 32381487808ns, client: flow2, node: n2, put: kf89, size: 16}
  - {at: 32450402718ns, client: flow3, node: n1, put: kf57, size: 16}
  - {at: 32707858159ns, client: flow3, node: n1, put: kf90, size: 16}
  - {at: 33111526753ns, client: flow1, node: n1, put: kf91, size: 16}
  - {at: 33111550775ns, client: flow2, node: n2, delete: kf90}
  - {at: 33111703293ns, client: flow3, node: n1, put: kf92, size: 16}
  - {at: 33119049179ns, client: flow2, node: n2, put: kf90, size: 16}
  - {at: 33128667783ns, client: flow1, node: n1, put: kf69, size: 16}
  - {at: 33133865361ns, client: flow2, node: n2, put: kf93, size: 16}
  - {at: 33144535348ns, client: flow3, node: n1, put: kf89, size: 16}
  - {at: 33437308852ns, client: flow2, node: n2, delete: kf91}
  - {at: 33437886919ns, client: flow3, node: n1, put: kf43, size: 16}
  - {at: 33439347566ns, client: flow1, node: n1, delete: kf79}
  - {at: 33469248495ns, client: flow2, node: n2, put: kf94, size: 16}
  - {at: 33881603318ns, client: flow3, node: n1, delete: kf90}
  - {at: 34249521061ns, client: writer2, node: n2, put: k0, size: 100}
  - {at: 34359186557ns, client: flow3, node: n1, delete: kf92}
  - {at: 34454573795ns, client: flow1, node: n1, put: kf95, size: 16}
  - {at: 34550244720ns, client: flow2, node: n2, delete: kf89}
  - {at: 35253854710ns, client: writer2, node: n2, read: k0}
  - {at: 35494171683ns, client: writer1, node: n2, put: k0, size: 100}
  - {at: 35497465361ns, client: writer1, node: n3, read: k0}
  - {at: 35660184858ns, client: flow2, node: n2, delete: kf85}
  - {at: 35789521077ns, client: writer1, node: n2, put: k0, size: 100}
  - {at: 35962718751ns, client: flow2, node: n2, put: kf96, size: 16}
  - {at: 36066800100ns, client: flow1, node: n1, put: kf97, size: 16}
  - {at: 37502351677ns, client: flow3, node: n1, delete: kf1}
  - {at: 42208961522ns, client: flow1, node: n1, put: kf98, size: 16}
  - {at: 42209264713ns, client: flow2, node: n2, delete: kf87}
  - {at: 42558027309ns, client: flow3, node: n1, put: kf99, size: 16}
  - {at: 47264637154ns, client: flow1, node: n1, delete: kf17}
  - {at: 47265175676ns, client: flow2, node: n2, put: kf100, size: 16}
  - {at: 47613702941ns, client: flow3, node: n1, put: kf101, size: 16}
faults:
  - {at: 9643705538ns, kind: disk_wipe, nodes: n3, for: 11401800ns}
  - {at: 11918353483ns, kind: disk_wipe, nodes: n3, for: 324843776ns}
  - {at: 15130697283ns, kind: disk_wipe, nodes: n3, for: 324843775ns}
  - {at: 18147611453ns, kind: disk_wipe, nodes: n3, for: 324843774ns}
  - {at: 21627330631ns, kind: disk_wipe, nodes: n3, for: 3349523ns}
  - {at: 21631180154ns, kind: disk_wipe, nodes: n3, for: 297074141ns}
  - {at: 28028936940ns, kind: disk_wipe, nodes: n3, for: 2383711ns}
  - {at: 28032020651ns, kind: disk_wipe, nodes: n3, for: 319781537ns}
  - {at: 30681748583ns, kind: disk_wipe, nodes: n3, for: 120316ns}
  - {at: 30860931269ns, kind: disk_wipe, nodes: n3, for: 324843762ns}
  - {at: 33110775056ns, kind: disk_wipe, nodes: n3, for: 324843772ns}
  - {at: 33230775056ns, kind: disk_wipe, nodes: n3, for: 324843776ns}
  - {at: 35950739830ns, kind: audit}
  - {at: 54984177359ns, kind: audit}
  - {at: 55663239862ns, kind: audit, operation: set}
expect: {activity: off, marks: [store_timed_out, delete_forgotten_by_merge, session_stopped]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
