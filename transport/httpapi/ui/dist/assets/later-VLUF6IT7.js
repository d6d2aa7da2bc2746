import{$ as oo,$a as F,$b as ho,A as _,Ab as jr,B as C,Bb as Dr,Bc as Oe,C as Ve,Ca as Sr,Cb as Ge,D as Q,E as L,Eb as dn,F as H,Fa as _r,Fb as P,Fc as Gr,G as Le,Ga as Re,Gb as po,Gc as Lt,H as xe,Ha as nt,Hb as Ir,Hc as pn,I as vt,Ia as an,Ib as ut,Ic as wo,J as Bt,Ja as xt,Jb as Ce,Jc as vo,K as fr,Ka as dt,Kb as Qe,Kc as Qr,L as hr,La as Pr,Lb as $e,Lc as Kr,Ma as q,Mb as uo,Mc as Xr,Nb as fo,O as gr,Oa as I,Ob as st,Oc as Zr,P as k,Pa as R,Pb as ft,Q as to,Qa as B,Qc as Yr,R as Te,Ra as Lr,Rb as Jr,S as D,Sa as x,Sb as Ke,Sc as gt,T as re,Ta as ye,Tb as he,U as Ae,Ua as we,Ub as Xe,Uc as es,Va as z,Vb as j,Vc as ts,W as ce,Wa as se,Wb as ge,X as U,Xa as Tt,Xb as S,Y as br,Ya as He,Yb as St,Z as rn,Zb as Fe,_ as yr,_a as io,_b as at,a as b,aa as wr,ac as ve,ba as $,bb as pt,bc as Y,c as cr,ca as fe,cb as G,cc as it,d as Zt,da as no,db as Ar,dc as Mr,eb as lo,ec as _t,fa as vr,fb as Ct,fc as Se,g as w,ga as kr,gc as go,h as ne,ha as xr,hb as T,hc as Br,i as be,ia as Tr,ic as E,j as te,jb as ln,jc as zr,k as tt,kc as Pt,l as Yt,lb as co,lc as Wr,m as mr,mb as J,mc as qr,na as sn,nb as Ee,nc as ht,o as dr,oa as Cr,ob as oe,oc as Vr,p as pr,pa as ro,pb as cn,qb as mn,qc as bo,r as eo,ra as kt,rb as rt,s as qe,sa as Ne,sb as Ue,t as ur,ta as so,tb as mo,tc as ee,ua as ao,ub as Rr,uc as W,v as V,va as t,vb as Nr,vc as yo,w as ue,wa as de,wb as Er,xa as ot,xb as $r,xc as Hr,y as O,yb as Fr,yc as Ur,z as n,zb as Or}from"./chunk-S54ED2TU.js";import{a as si,b as ai}from"./chunk-SQE76S5B.js";var Zs=si((wb,Xs)=>{"use strict";var ct=[[{color:"0, 0, 0",class:"ansi-black"},{color:"187, 0, 0",class:"ansi-red"},{color:"0, 187, 0",class:"ansi-green"},{color:"187, 187, 0",class:"ansi-yellow"},{color:"0, 0, 187",class:"ansi-blue"},{color:"187, 0, 187",class:"ansi-magenta"},{color:"0, 187, 187",class:"ansi-cyan"},{color:"255,255,255",class:"ansi-white"}],[{color:"85, 85, 85",class:"ansi-bright-black"},{color:"255, 85, 85",class:"ansi-bright-red"},{color:"0, 255, 0",class:"ansi-bright-green"},{color:"255, 255, 85",class:"ansi-bright-yellow"},{color:"85, 85, 255",class:"ansi-bright-blue"},{color:"255, 85, 255",class:"ansi-bright-magenta"},{color:"85, 255, 255",class:"ansi-bright-cyan"},{color:"255, 255, 255",class:"ansi-bright-white"}]],Bl=/(https?:\/\/(?:[A-Za-z0-9#;/?:@=+$',_.!~*()[\]-]|&amp;|%[A-Fa-f0-9]{2})+)/gm,On=class e{static escapeForHtml(o){return new e().escapeForHtml(o)}static linkify(o){return new e().linkify(o)}static ansiToHtml(o,r){return new e().ansiToHtml(o,r)}static ansiToJson(o,r){return new e().ansiToJson(o,r)}static ansiToText(o,r){return new e().ansiToText(o,r)}constructor(){this.fg=this.bg=this.fg_truecolor=this.bg_truecolor=this.link=null,this.bright=0,this.decorations=[]}setupPalette(){this.PALETTE_COLORS=[];for(let m=0;m<2;++m)for(let c=0;c<8;++c)this.PALETTE_COLORS.push(ct[m][c].color);let o=[0,95,135,175,215,255],r=(m,c,d)=>o[m]+", "+o[c]+", "+o[d],s,a,i;for(let m=0;m<6;++m)for(let c=0;c<6;++c)for(let d=0;d<6;++d)this.PALETTE_COLORS.push(r(m,c,d));let l=8;for(let m=0;m<24;++m,l+=10)this.PALETTE_COLORS.push(l+", "+l+", "+l)}escapeForHtml(o){return o.replace(/[&<>\"]/gm,r=>r=="&"?"&amp;":r=='"'?"&quot;":r=="<"?"&lt;":r==">"?"&gt;":"")}linkify(o){return o.replace(Bl,r=>`<a href="${r}">${r}</a>`)}ansiToHtml(o,r){return this.process(o,r,!0)}ansiToJson(o,r){return r=r||{},r.json=!0,r.clearLine=!1,this.process(o,r,!0)}ansiToText(o,r){return this.process(o,{hyperlinks:!!(r&&r.hyperlinks)},!1)}process(o,r,s){let a=this;r==null&&(r={});let i=o.split(r.hyperlinks?/\033\[|(?=\033\]8;)/:/\033\[/),l=i.shift();r.hyperlinks&&/^\033\]8;/.test(l)&&(i.unshift(l),l=""),r.clearLine=/\r/.test(o);let m=i.map(c=>this.processChunk(c,r,s));if(r&&r.json){let c=a.processChunkJson("",r);return c.content=l,c.clearLine=r.clearLine,m.unshift(c),r.remove_empty&&(m=m.filter(d=>!d.isEmpty())),m}else m.unshift(l);return m.join("")}processChunkJson(o,r,s){r=typeof r>"u"?{}:r;let a=r.use_classes=typeof r.use_classes<"u"&&r.use_classes,i=r.key=a?"class":"color",l={content:o,fg:null,bg:null,fg_truecolor:null,bg_truecolor:null,isInverted:!1,clearLine:r.clearLine,decoration:null,decorations:[],was_processed:!1,isEmpty:()=>!l.content};r.hyperlinks&&(l.link=null);let m=o.match(/^([!\x3c-\x3f]*)([\d;]*)([\x20-\x2c]*[\x40-\x7e])([\s\S]*)/m),c=r.hyperlinks&&o.match(/^\x1B\]8;[^;\x07\x1B]*;([^\x07\x1B]*)(?:\x07|\x1B\\)([\s\S]*)/);if(c&&(m=[o,"","","m",c[2]]),!m)return l;let d=l.content=m[4],u=c?[]:m[2].split(";");if(m[1]!==""||m[3]!=="m"||!s)return l;let p=this;for(c&&(p.link=c[1]||null);u.length>0;){let h=u.shift(),f=parseInt(h);if(isNaN(f)||f===0)p.fg=p.bg=null,p.decorations=[];else if(f===1)p.addDecoration("bold");else if(f===2)p.addDecoration("dim");else if(f===3)p.addDecoration("italic");else if(f===4)p.addDecoration("underline");else if(f===5)p.addDecoration("blink");else if(f===7)p.addDecoration("reverse");else if(f===8)p.addDecoration("hidden");else if(f===9)p.addDecoration("strikethrough");else if(f===21)p.removeDecoration("bold");else if(f===22)p.removeDecoration("bold"),p.removeDecoration("dim");else if(f===23)p.removeDecoration("italic");else if(f===24)p.removeDecoration("underline");else if(f===25)p.removeDecoration("blink");else if(f===27)p.removeDecoration("reverse");else if(f===28)p.removeDecoration("hidden");else if(f===29)p.removeDecoration("strikethrough");else if(f===39)p.fg=null;else if(f===49)p.bg=null;else if(f>=30&&f<38)p.fg=ct[0][f%10][i];else if(f>=90&&f<98)p.fg=ct[1][f%10][i];else if(f>=40&&f<48)p.bg=ct[0][f%10][i];else if(f>=100&&f<108)p.bg=ct[1][f%10][i];else if(f===38||f===48){let y=f===38;if(u.length>=1){let g=u.shift();if(g==="5"&&u.length>=1){let v=parseInt(u.shift());if(v>=0&&v<=255)if(!a)this.PALETTE_COLORS||p.setupPalette(),y?p.fg=this.PALETTE_COLORS[v]:p.bg=this.PALETTE_COLORS[v];else{let N=v>=16?"ansi-palette-"+v:ct[v>7?1:0][v%8].class;y?p.fg=N:p.bg=N}}else if(g==="2"&&u.length>=3){let v=parseInt(u.shift()),N=parseInt(u.shift()),M=parseInt(u.shift());if(v>=0&&v<=255&&N>=0&&N<=255&&M>=0&&M<=255){let X=v+", "+N+", "+M;a?y?(p.fg="ansi-truecolor",p.fg_truecolor=X):(p.bg="ansi-truecolor",p.bg_truecolor=X):y?p.fg=X:p.bg=X}}}}}if(p.fg!=="ansi-truecolor"&&(p.fg_truecolor=null),p.bg!=="ansi-truecolor"&&(p.bg_truecolor=null),p.fg===null&&p.bg===null&&p.decorations.length===0&&p.link===null)return l;{let h=[],f=[],y={};return l.fg=p.fg,l.bg=p.bg,l.fg_truecolor=p.fg_truecolor,l.bg_truecolor=p.bg_truecolor,l.decorations=p.decorations,l.decoration=p.decorations.slice(-1).pop()||null,r.hyperlinks&&(l.link=p.link),l.was_processed=!0,l}}processChunk(o,r,s){r=r||{};let a=this.processChunkJson(o,r,s),i=r.use_classes;if(a.decorations=a.decorations.filter(h=>{if(h==="reverse"){a.fg||(a.fg=ct[0][7][i?"class":"color"]),a.bg||(a.bg=ct[0][0][i?"class":"color"]);let f=a.fg;a.fg=a.bg,a.bg=f;let y=a.fg_truecolor;return a.fg_truecolor=a.bg_truecolor,a.bg_truecolor=y,a.isInverted=!0,!1}return!0}),r.json)return a;if(a.isEmpty())return"";if(!a.was_processed)return a.content;let l=[],m=[],c=[],d={},u=h=>{let f=[],y;for(y in h)h.hasOwnProperty(y)&&f.push("data-"+y+'="'+this.escapeForHtml(h[y])+'"');return f.length>0?" "+f.join(" "):""};a.isInverted&&(d["ansi-is-inverted"]="true"),a.fg&&(i?(l.push(a.fg+"-fg"),a.fg_truecolor!==null&&(d["ansi-truecolor-fg"]=a.fg_truecolor,a.fg_truecolor=null)):l.push("color:rgb("+a.fg+")")),a.bg&&(i?(l.push(a.bg+"-bg"),a.bg_truecolor!==null&&(d["ansi-truecolor-bg"]=a.bg_truecolor,a.bg_truecolor=null)):l.push("background-color:rgb("+a.bg+")")),a.decorations.forEach(h=>{if(i){m.push("ansi-"+h);return}h==="bold"?m.push("font-weight:bold"):h==="dim"?m.push("opacity:0.5"):h==="italic"?m.push("font-style:italic"):h==="hidden"?m.push("visibility:hidden"):h==="strikethrough"?c.push("line-through"):c.push(h)}),c.length&&m.push("text-decoration:"+c.join(" "));let p=a.content;return(!a.link||l.length||m.length||Object.keys(d).length)&&(i?p='<span class="'+l.concat(m).join(" ")+'"'+u(d)+">"+p+"</span>":p='<span style="'+l.concat(m).join(";")+'"'+u(d)+">"+p+"</span>"),a.link&&/^(https?|ftp|mailto|file):/i.test(a.link)&&(p='<a href="'+a.link.replace(/"/g,"&quot;")+'">'+p+"</a>"),p}addDecoration(o){this.decorations.indexOf(o)<0&&this.decorations.push(o)}removeDecoration(o){let r=this.decorations.indexOf(o);for(;r>=0;)this.decorations.splice(r,1),r=this.decorations.indexOf(o)}};Xs.exports=On});var un=200,ii=2e3;function ae(e,o,r,s="page"){let a=L(e,{...o,page_token:k(s)}),[i,l]=w({list:a,row:0}),m=Math.max(i.list===a?i.row:0,Te("row")),c=Math.min((Math.floor((m+un/2)/un)+1)*un,ii),d=L(e,{...o,page_token:k(s),per_page:c}),u=T(d,r),p=te(a);p.current=a;let h=Yt((f,y)=>{let g=p.current;l(v=>v.list===g&&y<=v.row?v:{list:g,row:y})},[]);return{...u,rows:u.data?.items??(u.error&&[]),outdated:ln(u.of)!==ln(d),onRange:h,pageParam:s}}function li({list:{data:e}}){if(!e)return null;let o=e.next_page_token;return t("div",{class:"pager",children:[t("span",{children:o?n(`{n} rows loaded, more available
已加载 {n} 行，还有更多`,{n:e.items.length}):n(`{n} row|{n} rows
共 {n} 行`,{n:e.items.length})}),k("page")&&t("a",{href:D({page:null,row:null}),children:n(`Newest
最新`)}),o&&t("a",{href:D({page:o,row:null}),children:n(`Older
更早`)})]})}function ke({list:e,empty:o,...r}){let s=e.data?.next_page_token;return t(b,{children:[t(ye,{of:e}),t(W,{...r,tall:!0,rows:e.rows,outdated:e.outdated,onRange:e.onRange,empty:!e.error&&o}),(s??k(e.pageParam))&&t("div",{class:"card-foot",children:[k(e.pageParam)&&t("a",{href:D({[e.pageParam]:null}),children:n(`First page
第一页`)}),s&&t("a",{href:D({[e.pageParam]:s}),children:n(`Next page
下一页`)})]})]})}function At({list:e,empty:o,...r}){return t(b,{children:[t(ye,{of:e}),t(W,{...r,main:!0,rows:e.rows,outdated:e.outdated,onRange:e.onRange,empty:!e.error&&o}),t(li,{list:e})]})}var lt=({children:e})=>t(Ce,{children:[t(Qe,{name:"ns",label:n(`Namespace
命名空间`),main:!0}),e]}),je=()=>({namespace:k("ns").trim()||"*"}),Rt=()=>t(J,{name:"namespace",label:n(`Namespace
命名空间`),defaultValue:k("ns").trim()||so(),required:!0}),Nt=({id:e})=>t("strong",{title:e,children:t(at,{id:e})}),De=e=>({title:n(`Actions
操作`),head:t(yo,{children:n(`Actions
操作`)}),width:180,cell:o=>t("span",{class:"row-actions",children:e(o).map(r=>t(F,{action:r},r.verb))})});V(["off","已关闭"]);var ns=(e,o,r=!1)=>L(`/v1/secrets/${encodeURIComponent(o)}`,{namespace:e,force:r}),os=e=>({verb:e?n(`Replace
替换`):n(`Set a secret
设置机密`),icon:e?void 0:"plus",body:t(b,{children:[!e&&t(b,{children:[t(J,{name:"name",label:n(`Name
名称`),required:!0,autofocus:!0,hint:n(`A secret with the same name is replaced.
同名机密将被替换。`)}),t(Rt,{})]}),t("label",{class:"field",children:[n(`Value
值`),t("textarea",{class:"masked",name:"value",required:!0,autofocus:!0,autocomplete:"off",autocapitalize:"off",spellcheck:!1})]})]}),targets:[{name:e?Q(C(e)):"",requires:{to:"change secrets",namespace:e?.namespace},perform:o=>$("PUT",ns(e?.namespace??G(o,"namespace").trim(),e?.name??G(o,"name").trim()),{value:G(o,"value")})}]}),ci=e=>({verb:n(`Delete
删除`),dangerous:!0,body:t(Ee,{name:"force",label:n(`Delete it even if jobs or receivers use it. They will then fail.
即使有作业或接收方在使用也删除，它们随后将会失败。`)}),targets:[{name:Q(C(e)),requires:{to:"change secrets",namespace:e.namespace},perform:o=>$("DELETE",ns(e.namespace,e.name,o.has("force")))}]});function mi(){let e=ae("/v1/secrets",je(),{on:["audit"]}),o=location.protocol==="https:",r=T(o?null:"/v1/secure").data,s=o||r?.dev,a=Ne({to:"change secrets"});return t(I,{title:n(`Secrets
机密`),actions:s&&t(F,{action:os()}),children:[t("p",{class:"description",children:[n(`Jobs and receivers refer to secrets by name. Values are never shown.
作业和接收方通过名称引用机密。机密的值不会显示。`)," ",a]}),r&&!s&&!a&&t(x,{tone:"info",children:[n(`Setting a secret requires a key file on the nodes and an HTTPS connection. You can also run:
设置机密需要节点上有密钥文件，并使用 HTTPS 连接。也可以执行：`)," ",t("code",{children:"rota secret put NAME"})]}),t(lt,{}),t(ke,{label:n(`Secrets
机密`),list:e,columns:[{title:n(`Name
名称`),cell:i=>t(Nt,{id:C(i)})},{title:n(`Last set
上次设置`),width:ee,cell:i=>t(S,{at:i.set_at})},{title:n(`By
操作者`),cell:i=>t(E,{text:Se(i.set_by)})},De(i=>[...s?[os(i)]:[],ci(i)])],keyOf:C,empty:n(`There are no secrets.
没有机密。`)})]})}var di=/^(0|(\d+(\.\d+)?(ns|us|ms|[smhdw]))+)$/;function ko(e,o,r){let s=rt(e,o);if(!s||di.test(s))return s;throw new ce(n(`{value} is not a duration. Enter a number with a unit (s, m, h, d or w), such as {example}.
{value} 不是有效的时长。请输入带单位（s、m、h、d 或 w）的数字，例如 {example}。`,{value:s,example:r}))}V(["isolated","隔离"]);var rs="abcdefghijklmnopqrstuvwxyz234567",pi=52;async function ui(e){let o=Array.from(crypto.getRandomValues(new Uint8Array(pi)),i=>rs[i%rs.length]).join(""),r=new Uint8Array(await crypto.subtle.digest("SHA-256",new TextEncoder().encode(o))),s={name:rt(e,"name"),role:G(e,"role"),isolated:e.has("isolated"),namespaces:Ue(e,"namespaces"),as:Ue(e,"as"),expires_in:ko(e,"expires","90d"),digest:btoa(String.fromCharCode(...r))},a=await $("POST","/v1/tokens",s);return{...a,token:`rota_${a.pin}_${a.id}_${o}`}}function fi(){let[e,o]=w("viewer"),[r,s]=w(!1);return t(b,{children:[t(J,{name:"name",label:n(`Name
名称`),required:!0,autofocus:!0}),t(oe,{name:"role",label:n(`Role
角色`),options:["viewer","operator","admin"].map(a=>[a,_(a)]),onChange:a=>o(a.currentTarget.value)}),e!=="admin"&&t(Ee,{name:"isolated",label:n(`Isolated: it can read only its own namespaces
隔离：只能读取自己的命名空间`),checked:r,onChange:()=>s(!r)}),(e==="operator"||e==="viewer"&&r)&&t(J,{name:"namespaces",label:n(`Namespaces
命名空间`),required:!0,hint:`${n(`Separated by commas.
用逗号分隔。`)} ${n(`* means all namespaces.
* 表示所有命名空间。`)}`}),e==="operator"&&t(J,{name:"as",label:n(`Jobs run as
作业运行用户`),hint:n(`Users, separated by commas. Without a user, the token cannot apply or delete jobs.
用户名，用逗号分隔。未指定用户时，此令牌不能应用或删除作业。`)}),t(J,{name:"expires",label:n(`Expires after
有效期`),placeholder:"90d",hint:`${n(`For example, 90d for 90 days or 12h for 12 hours.
例如，90d 表示 90 天，12h 表示 12 小时。`)} ${n(`Leave empty for a token that never expires.
留空则令牌永不过期。`)}`})]})}var ss=e=>({verb:n(`Create a token
创建令牌`),icon:"plus",body:t(fi,{}),targets:[{name:"",requires:{to:"administer"},perform:o=>ui(o).then(e)}]});V(["expired","已过期"],["worker","工作节点"]);var hi=({name:e,role:o})=>({verb:n(`Revoke
吊销`),dangerous:!0,body:t(b,{children:[t("p",{children:o==="worker"?n(`No more workers can join with this token. Workers that have joined keep running.
工作节点将无法再用此令牌加入。已加入的工作节点继续运行。`):n(`The token and its sessions stop working immediately. This cannot be undone.
此令牌及其会话将立即失效。此操作无法撤销。`)}),kt.value?.kind==="token"&&kt.value.name===e&&t(x,{tone:"warn",children:n(`You are signed in with this token.
你正在使用此令牌登录。`)})]}),targets:[{name:e,requires:{to:"administer"},perform:()=>$("DELETE",`/v1/tokens/${encodeURIComponent(e)}`)}]}),gi=e=>e.revoked_at?"revoked":e.expires_at&&j(e.expires_at)<=fe()?"expired":"valid",bi=({role:e,isolated:o,job:r,namespaces:s,as:a})=>[_(e),o&&n(`isolated
隔离`),r&&Q(C(r)),s?.join(", "),a&&n(`as {users}
运行用户 {users}`,{users:a.join(", ")})].filter(Boolean).join(" · "),yi=()=>[{title:n(`Name
名称`),share:16,cell:({name:e})=>t(Nt,{id:e})},{title:n(`State
状态`),width:110,cell:e=>t(P,{state:gi(e)})},{title:n(`Rights
权限`),cell:e=>t(E,{text:bi(e)})},{title:n(`Valid until
有效期至`),width:180,show:"minor",cell:e=>t(S,{at:e.revoked_at??e.expires_at})},{title:n(`Last used
上次使用`),width:180,show:"minor",cell:e=>t(S,{at:e.last_used_at})},{title:n(`Created by
创建者`),width:180,show:"wide",cell:e=>t(E,{text:Se(e.created_by)})},{...De(e=>e.revoked_at?[]:[hi(e)]),width:100}];function wi({token:{name:e,token:o=""},onHide:r}){let s=()=>{navigator.clipboard.writeText(o).then(()=>He(n(`Copied.
已复制。`)),()=>He(n(`The browser refused to copy. Select the token and copy it yourself.
浏览器拒绝了复制，请选中令牌手动复制。`)))};return t(x,{tone:"warn",children:t("div",{class:"stack",role:"status",children:[t("strong",{children:n(`Copy the token {name} now. It cannot be shown again.
请立即复制令牌 {name}，之后将无法再次显示。`,{name:e})}),t("code",{class:"new-token",children:o}),t("span",{class:"spaced",children:[t("button",{class:"primary",onClick:s,children:n(`Copy
复制`)}),t("button",{onClick:r,children:n(`Close
关闭`)})]})]})})}function vi(){let e=ae("/v1/tokens",{},{on:["audit"]}),o=T("/v1/secure").data,[r,s]=w(),a=isSecureContext&&o?.pin;return t(I,{title:n(`Tokens
令牌`),actions:a&&!r&&t(F,{action:ss(s)}),children:[o&&!o.secured&&t(x,{tone:"warn",children:[n(`This cluster is open: anyone who can reach it has full access, without a token. To change that, see:
此集群未启用安全模式：能连接到它的人无需令牌即有全部权限。如需启用，请参阅：`)," ",t("code",{children:"rota secure --help"})]}),o&&!a&&t(x,{tone:"info",children:n(`Creating a token requires a key file on the nodes and an HTTPS connection.
创建令牌需要节点上有密钥文件，并使用 HTTPS 连接。`)}),r&&t(wi,{token:r,onHide:()=>s(void 0)}),t(ke,{label:n(`Tokens
令牌`),list:e,columns:yi(),keyOf:({id:i})=>i,empty:n(`There are no tokens.
没有令牌。`)})]})}function ki(){return kt.value?Ne({to:"administer"})?t(I,{title:n(`Tokens
令牌`),children:t(x,{tone:"info",children:n(`Only an admin can see and change tokens.
只有管理员可以查看和修改令牌。`)})}):t(vi,{}):t(we,{})}function xi(){let[e,o]=w("slack"),r={slack:"Slack",dingtalk:n(`DingTalk
钉钉`),feishu:n(`Feishu
飞书`),wecom:n(`WeCom
企业微信`),email:n(`Email
电子邮件`),pagerduty:"PagerDuty",webhook:"Webhook"};return t(b,{children:[t(oe,{name:"kind",label:n(`Type
类型`),options:Object.entries(r),value:e,onChange:s=>o(s.currentTarget.value)}),e==="email"&&t(b,{children:[t(J,{name:"server",label:n(`Mail server
邮件服务器`),placeholder:"mail.example.com:587",required:!0}),t(J,{name:"from",label:n(`Sender
发件人`),required:!0}),t(J,{name:"to",label:n(`Recipients, separated by commas
收件人（用逗号分隔）`),required:!0}),t(J,{name:"username",label:n(`User name
用户名`)}),t(J,{name:"password",label:n(`Password
密码`),class:"masked"})]}),e==="pagerduty"&&t(J,{name:"routing_key",label:n(`Routing key
路由密钥`),class:"masked",required:!0}),e!=="email"&&e!=="pagerduty"&&t(J,{name:"url",label:n(`Webhook URL
Webhook 地址`),type:"url",required:!0}),["dingtalk","feishu","webhook"].includes(e)&&t(J,{name:"secret",label:n(`Signing secret
签名密钥`),class:"masked"})]})}async function Ti(e,o=G(e,"namespace").trim()){let s=Object.fromEntries(["name","kind","url","secret","routing_key","server","from","username","password"].map(l=>[l,rt(e,l)])),a={jobs:[],receivers:[{...s,namespace:o,to:Ue(e,"to")}]};if(!(await $("POST","/v1/dry-run",a)).receivers?.[0]?.created)throw new ce(n(`A receiver with this name already exists. Choose another name.
已存在同名接收方，请换一个名称。`));await $("PUT","/v1/jobs",a)}var xo=e=>({verb:n(`Add a receiver
添加接收方`),icon:"plus",body:t(b,{children:[t("p",{children:n(`The receiver is notified about the problems of all jobs in its namespace.
接收方会收到其命名空间内所有作业的问题通知。`)}),t(J,{name:"name",label:n(`Name
名称`),required:!0,autofocus:!0}),e===void 0&&t(Rt,{}),t(xi,{})]}),targets:[{name:"",requires:{to:"apply",namespace:e},perform:o=>Ti(o,e)}]});var fn=({spec:{namespace:e="default",name:o}})=>C({namespace:e,name:o});function Ci(e){let{namespace:o,name:r}=e.spec,s=(l="")=>L(`/v1/receivers/${encodeURIComponent(r)}${l}`,{namespace:o}),a=Q(fn(e)),i=async()=>{let{delivered:l,error:m=""}=await $("POST",s("/test"));if(!l)throw new ce(n(`The test message was not delivered: {error}
测试消息未送达：{error}`,{error:m}))};return[{verb:n(`Test
测试`),body:t("p",{children:n(`Sends a test message to {to}.
向 {to} 发送一条测试消息。`,{to:e.to})}),targets:[{name:a,requires:{to:"operate",namespace:o},perform:i}]},{verb:n(`Delete
删除`),dangerous:!0,body:t("p",{children:n(`The receiver gets no more notifications. It cannot be deleted while a job names it.
此接收方将不再收到通知。仍有作业引用时无法删除。`)}),targets:[{name:a,requires:{to:"apply",namespace:o},perform:()=>$("DELETE",s())}]}]}var Si=({failures:e,withheld:o,messages:r})=>e?"failing":o?"withheld":r>0?"ok":"unused",_i=()=>[{title:n(`Name
名称`),share:16,cell:e=>t(Nt,{id:fn(e)})},{title:n(`State
状态`),width:110,cell:e=>t(P,{state:Si(e)})},{title:n(`Destination or error
目标地址或错误`),cell:({spec:e,to:o,failures:r,last_error:s,withheld:a})=>t(E,{text:r?s:a??`${e.kind} · ${o}`})},{title:n(`Waiting
等待中`),width:80,show:"minor",cell:({pending:e})=>O(e)},{title:n(`Last delivery
上次送达`),width:180,show:"minor",cell:e=>t(S,{at:e.sent_at})},{title:n(`Jobs
作业`),width:80,show:"wide",cell:({jobs:e})=>O(e)},{...De(Ci),width:150}],Pi=()=>[{title:n(`Time
时间`),width:180,show:"minor",cell:e=>t(S,{at:e.occurred_at})},{title:n(`Subject
对象`),share:16,cell:e=>e.job?t(ve,{id:C(e)}):t(E,{text:e.subject})},{title:n(`State
状态`),width:110,cell:e=>t(P,{state:e.status})},{title:n(`Event
事件`),width:100,show:"minor",cell:e=>t(E,{text:_(e.event)})},{title:n(`Receiver
接收方`),share:14,cell:e=>t(E,{text:e.receiver??e.to})},{title:n(`Last error
最近的错误`),cell:e=>t(E,{text:e.last_error})},{title:n(`Next attempt
下次尝试`),width:180,show:"wide",cell:e=>t(S,{at:e.status==="pending"?e.next_at:null})}];function Li(){let e={on:["notification","audit"]},o=ae("/v1/receivers",je(),e),r=ae("/v1/notifications",je(),e,"notifications");return t(I,{title:n(`Receivers
接收方`),actions:t(F,{primary:!0,action:xo()}),children:[t("p",{class:"description",children:n(`Receivers get alerts about jobs and the cluster. A receiver block in a job file defines one.
接收方接收作业和集群的告警。可在作业文件中用 receiver 块定义。`)}),t(lt,{}),t(ke,{label:n(`Receivers
接收方`),list:o,columns:_i(),keyOf:fn,empty:n(`There are no receivers.
没有接收方。`)}),t(R,{title:n(`Undelivered notifications
未送达的通知`),children:t(ke,{label:n(`Undelivered notifications
未送达的通知`),list:r,columns:Pi(),keyOf:({seq:s})=>String(s),empty:n(`There are no undelivered notifications.
没有未送达的通知。`)})})]})}V(["expired","已过期"]);function Ai(){let e={job:n(`Job
作业`),labels:n(`Labels
标签`),...!Ne({to:"administer"})&&{node:n(`Node
节点`)}},[o,r]=w("job");return t(b,{children:[t(oe,{name:"kind",label:n(`Silence by
静音范围`),options:Object.entries(e),onChange:s=>r(s.currentTarget.value)}),t(J,{name:o,label:e[o]??"",required:!0,autofocus:!0,placeholder:o==="labels"?"team=data, tier=batch":void 0},o),o!=="node"&&t(Rt,{})]})}var Ri=e=>({namespace:G(e,"namespace").trim(),job:G(e,"job").trim(),labels:Ue(e,"labels"),node:G(e,"node").trim()}),Ni=()=>({verb:n(`Create a silence
创建静音`),icon:"plus",body:t(b,{children:[t(Ai,{}),t(Qr,{})]}),targets:[{name:"",requires:{to:"operate"},perform:e=>$("POST","/v1/silences",{...Ri(e),...Kr(e)})}]}),Ei=()=>[{title:n(`Subject
对象`),cell:e=>t("strong",{children:t(E,{text:Xr(e)})})},{title:n(`State
状态`),width:110,show:"minor",cell:({ended:e})=>t(P,{state:e?"expired":"muted"})},{title:n(`Ends
结束时间`),width:180,cell:e=>t(S,{at:e.ends_at})},{title:n(`Reason
原因`),cell:({reason:e})=>t(E,{text:e})},{title:n(`By
操作者`),width:130,show:"minor",cell:({by:e})=>t(E,{text:e})},{title:n(`Held back
已拦截`),width:100,show:"minor",cell:({suppressed:e})=>O(e)},{...De(e=>e.ended?[]:[{...Zr(e),verb:n(`Expire
结束`)}]),width:100}];function $i(){let e=k("ended")!=="",o=ae("/v1/silences",{...je(),ended:e},{on:["audit","notification"],every:1e4});return t(I,{title:n(`Silences
静音`),actions:t(F,{action:Ni()}),children:[t("p",{class:"description",children:n(`A silence holds back alerts for everyone. A problem that remains when it ends is reported then.
静音期间，告警对所有人暂停发送。结束时仍存在的问题届时会发出通知。`)}),t(lt,{children:t(Ee,{label:n(`Show expired silences
显示已过期的静音`),checked:e,onChange:()=>re(ut({ended:e?null:1}))})}),t(ke,{label:n(`Silences
静音`),list:o,columns:Ei(),keyOf:({id:r})=>r,empty:n(`There are no silences.
没有静音。`)})]})}function To({label:e,text:o,onChange:r,diagnostics:s,reveal:a}){let i=te(null),[l,m]=w(),c=te({label:e,text:o,onChange:r});c.current={label:e,text:o,onChange:r},ne(()=>{let u;return import("./codeview-52VVUJUO.js").then(({CodeView:p})=>{let{label:h,text:f,onChange:y}=c.current,g=y&&(v=>c.current.onChange?.(v));i.current&&m(u=new p(i.current,h,f,g))},()=>m("failed")),()=>u?.destroy()},[]);let d=l==="failed"?void 0:l;return be(()=>d?.setText(o),[d,o]),ne(()=>d?.mark(s??[]),[d,s]),ne(()=>a&&d?.reveal(a),[d,a]),t(b,{children:[!l&&t(we,{}),l==="failed"&&t(x,{tone:"bad",children:n(`This part of the page could not be loaded. Reload it.
页面的这一部分加载失败，请刷新页面。`)}),t("div",{class:"editor",ref:i,hidden:!d})]})}function as(e){let[o,r]=e,s=o===255&&r===254?"utf-16le":o===254&&r===255?"utf-16be":"utf-8";try{let a=new TextDecoder(s,{fatal:!0}).decode(e);return a.includes("\0")?void 0:a.replace(/\r\n?/g,`
`)}catch{return}}function is(e){let o=new Map,r=0;return e.split(/\r?\n/).forEach((s,a)=>{let[,i,l=""]=/^\s*([^\s=]+)\s*=\s?(.*)$/s.exec(s)??[];i?o.set(i,l):s.trim()&&(r||=a+1)}),{values:Object.fromEntries(o),bad:r}}async function Co(e){if(e.size>16777216)throw new ce(n(`{name} is larger than 16 MiB.
{name} 超过 16 MiB。`,{name:e.name}));let o=as(new Uint8Array(await e.arrayBuffer()));if(o===void 0)throw new ce(n(`{name} is not a UTF-8 text file. Save it as UTF-8 and open it again.
{name} 不是 UTF-8 文本。请另存为 UTF-8 后重新打开。`,{name:e.name}));return o}V(["off","已关闭"]);var Oi={crontab:"crontab",systemd:"systemd",dkron:"Dkron",nomad:"Nomad","xxl-job":"XXL-JOB",cronicle:"Cronicle",kubernetes:"Kubernetes"},ji=e=>e==="crontab"||e==="systemd",ls="*";async function Di(e,o){let r=["format","node","timezone","user","smtp","kind","cron"],{format:s="",node:a,...i}=Object.fromEntries(r.map(p=>[p,G(e,p).trim()])),l=G(e,"text"),m=l.trim()?[...o,{name:s,text:l}]:o,c=a===ls?{anywhere:!0}:{node:a},{parts:d,notes:u}=await $("POST","/v1/import",{format:s,files:m,...c,...i});if(d.length>1)throw new ce(n(`These jobs do not fit into one file. Import fewer, or use rota import --out.
这些作业无法放入一个文件。请分批导入，或使用 rota import --out。`));return{name:`${s}.hcl`,text:d[0]??"",notes:u}}function Ii(){let[e,o]=w(""),r=T(L("/v1/nodes",{q:e.trim()})).data,s=(r?.items??[]).filter(({status:l})=>l!=="left").map(({name:l})=>[l,l]),[a,i]=w(!1);return r?.next_page_token&&!a&&i(!0),t(b,{children:[a&&t(J,{label:n(`Filter by name
按名称筛选`),type:"search",value:e,onInput:l=>o(l.currentTarget.value)}),t(oe,{name:"node",label:n(`Node
节点`),options:[...s,[ls,n(`Any node
任意节点`)]]},s.join())]})}function Ji({format:e}){return t(b,{children:[ji(e)&&t(Ii,{}),t(J,{label:n(`Time zone
时区`),name:"timezone",placeholder:"UTC"}),t(J,{label:n(`Default user
用户（条目未指定时）`),name:"user"}),t(J,{label:n(`Mail server
邮件服务器`),name:"smtp",placeholder:"localhost:25"}),e==="crontab"&&t(b,{children:[t(oe,{name:"kind",label:n(`Crontab type
crontab 类型`),options:[["",n(`Detect automatically
按内容判断`)],["user",n(`User crontab
用户 crontab`)],["system",n(`System crontab
系统 crontab`)],["anacron","anacron"]]}),t(oe,{name:"cron",label:n(`Cron implementation
cron 程序`),options:[["",n(`Unknown
未知`)],["debian","Debian"],["cronie","cronie"]]})]})]})}function cs({onImported:e,onClose:o}){let[r,s]=w("crontab"),[a,i]=w([]),[l,m]=w(!1),[c,d]=w({}),u=te(null),p=g=>d({error:U(g).message}),h=g=>{d({}),Promise.all(Array.from(g??[],async v=>({name:v.name,text:await Co(v)}))).then(v=>i(N=>[...N.filter(({name:M})=>!v.some(X=>X.name===M)),...v]),p)},f=g=>{g.dataTransfer?.types.includes("Files")&&(g.preventDefault(),g.type==="drop"&&h(g.dataTransfer.files))},y=g=>{g.preventDefault(),d({busy:!0}),Di(new FormData(g.currentTarget),a).then(e).then(o,p)};return t(ot,{wide:!0,title:n(`Import from another scheduler
从其他调度器导入`),onClose:o,children:t("form",{class:"import",onSubmit:y,onDragOver:f,onDrop:f,children:[t("div",{class:"options",children:[t(oe,{name:"format",label:n(`Format
格式`),options:Object.entries(Oi),value:r,onChange:g=>s(g.currentTarget.value)}),t(Ji,{format:r})]}),t("label",{class:"field",children:[n(`Paste the text, or drop files here
粘贴文本，或将文件拖到此处`),t("textarea",{name:"text",class:"mono",wrap:"off",spellcheck:!1,onInput:g=>m(g.currentTarget.value.trim()!=="")})]}),a.length>0&&t("div",{class:"targets",children:[a.map(({name:g})=>t("span",{class:"tag",children:g},g)),t("button",{type:"button",class:"link",onClick:()=>i([]),children:n(`Remove the files
移除文件`)})]}),c.error&&t(x,{tone:"bad",children:c.error}),t("div",{class:"ends",children:[t("button",{type:"button",onClick:()=>u.current?.click(),children:n(`Open a file
打开文件`)}),t("input",{type:"file",multiple:!0,hidden:!0,ref:u,onChange:({currentTarget:g})=>{h(g.files),g.value=""}}),t("button",{type:"submit",class:"primary",disabled:c.busy===!0||!l&&a.length===0,children:n(`Open in the editor
放入编辑器`)})]})]})})}V(["leader","主节点"]);var Mi=400,Bi=1e3;async function zi({name:e,text:o,variables:r,shadow:s},a){let{values:i,bad:l}=is(r);if(l)throw new ce(n(`Line {n} of the variables must have the form NAME=VALUE.
变量的第 {n} 行不是 NAME=VALUE 格式。`,{n:l}),400);return $("POST",L("/v1/plan",{namespace:a,with_body:!0}),{files:[{name:e,text:o}],variables:i,shadow:s})}function So({name:e,text:o,variables:r,shadow:s},a){let[i,l]=w({answered:""}),[m,c]=w(0),d=te({busy:!1,missed:!1,took:0});ne(()=>{let p=0,h=()=>{p=0,c(f=>f+1)};return Cr(()=>({on:["job","pool","leader"]}),()=>p||=setTimeout(h,Math.max(Bi,Ar(d.current.took))))},[]),ne(()=>{if(!i.error||!lo(i.error))return;let p=setTimeout(()=>c(h=>h+1),Ct);return()=>clearTimeout(p)},[i]);let u=JSON.stringify([e,o,r,s,a]);return ne(()=>{let p=d.current,f=setTimeout(()=>{if(p.missed=p.busy)return;p.busy=!0;let y=performance.now();zi({name:e,text:o,variables:r,shadow:s},a).then(g=>l({answered:u,plan:g}),g=>l({answered:u,error:U(g)})).finally(()=>{p.busy=!1,p.took=performance.now()-y,p.missed&&c(g=>g+1)})},Mi);return()=>clearTimeout(f)},[u,e,o,r,s,a,m]),{...i,request:u}}var Ze=100,zt=({jobs:e,pools:o=[],receivers:r=[],declared:s=[]})=>e.some(a=>a.action!=="none")||[...o,...r,...s].some(({changed:a})=>a),_o=({created:e,changed:o})=>e?"create":o?"update":"none",Po=({of:e})=>e.length>Ze?t(B,{children:n(`and {n} more
另有 {n} 项`,{n:e.length-Ze})}):null;function ms({of:e=[]}){return t(b,{children:e.slice(0,Ze).map(o=>t(x,{tone:"warn",children:o},o))})}function ds({error:e,onReveal:o}){return e.diagnostics.length===0?t(x,{tone:"bad",children:e.message}):t(b,{children:[e.diagnostics.slice(0,Ze).map((r,s)=>t(x,{tone:"bad",children:[r.line>0&&t("button",{class:"link place",onClick:()=>o(r),children:[r.file,":",r.line,":",r.column]})," ",t("strong",{lang:"en",children:r.summary}),t("p",{lang:"en",children:r.detail})]},s)),t(Po,{of:e.diagnostics})]})}function Wi({change:e}){let o=r=>t(S,{at:r,zone:e.timezone});return t(se,{rows:[[n(`Last run
上次运行`),o(e.last_run)],[n(`Next run before the change
变更前的下次运行`),o(e.old_next)],[n(`Next run after the change
变更后的下次运行`),o(e.new_next)]]})}function qi({job:e,zone:o}){return t("section",{class:"planned",children:[t("h3",{children:[t(P,{state:e.action})," ",t(at,{id:C(e.job)}),e.paused&&t(P,{state:"paused"}),e.shadow&&t(P,{state:"shadow"})]}),!!e.changes?.length&&t(co,{changes:e.changes}),e.time_change&&t(Wi,{change:e.time_change}),!!e.next?.length&&t("small",{children:n(`Due next
即将触发`)}),!!e.next?.length&&t("ol",{"aria-label":n(`Due next
即将触发`),children:e.next.map(r=>t("li",{children:t(S,{at:r,zone:o})},r))})]})}function ps({of:e=[]}){return t(b,{children:e.slice(0,Ze).map(o=>t("section",{class:"planned",children:[t("h3",{children:[t(P,{state:_o(o)})," ",n(`Receiver {name}, {kind}
接收方 {name}（{kind}）`,{name:C(o),kind:o.kind})]}),o.attributes&&t("small",{children:o.attributes.join(", ")})]},C(o)))})}function us({of:e=[]}){return t(b,{children:e.slice(0,Ze).map(({kind:o,namespace:r,name:s="",...a})=>t("section",{class:"planned",children:t("h3",{children:[t(P,{state:_o(a)})," ",o==="calendar"?n(`Calendar {name}
日历 {name}`,{name:C({namespace:r,name:s})}):o==="executor_app"?n(`Executor app {name}
执行器应用 {name}`,{name:C({namespace:r,name:s})}):n(`Defaults for namespace {namespace}
命名空间 {namespace} 的默认值`,{namespace:r})]})},`${o} ${r}/${s}`))})}function fs({of:e}){return t("section",{class:"planned notes",children:[t("h3",{children:n(`Import notes
导入说明`)}),e.length===0&&t("p",{class:"muted",children:n(`Everything was converted.
所有内容均已转换。`)}),e.slice(0,Ze).map(({file:o,line:r,level:s,message:a},i)=>t("p",{children:[t(P,{state:s})," ",t("span",{class:"mono",children:r?`${o}:${r}`:o})," ",t("span",{lang:"en",children:a})]},i)),t(Po,{of:e})]})}function Lo({plan:e}){let o=({job:s})=>e.apply?.jobs?.find(({namespace:a,name:i})=>a===s.namespace&&i===s.name)?.schedules?.find(a=>a.timezone)?.timezone,r=e.jobs.toSorted((s,a)=>+(s.action==="none")-+(a.action==="none"));return t(b,{children:[t(ms,{of:e.warnings}),e.pools?.map(s=>t("section",{class:"planned",children:t("h3",{children:[t(P,{state:_o(s)})," ",n(`Pool {name}, limit {n}
资源池 {name}，上限 {n}`,{name:s.name,n:s.limit})]})},s.name)),t(ps,{of:e.receivers}),t(us,{of:e.declared}),r.slice(0,Ze).map(s=>t(qi,{job:s,zone:o(s)},C(s.job))),t(Po,{of:r}),!zt(e)&&t(B,{children:n(`Nothing would change.
没有任何变更。`)})]})}function hs({answer:e}){return t("div",{class:"saved",role:"status",children:[t(x,{tone:"info",children:n(`Saved.
已保存。`)}),t(ms,{of:e.warnings}),t(ps,{of:e.receivers}),t(us,{of:e.declared}),e.items.slice(0,Ze).map(o=>t("section",{class:"planned",children:t("h3",{children:[t(P,{state:_o(o)})," ",t(ho,{id:C(o.job)}),o.shadow&&t(P,{state:"shadow"}),t("span",{class:"muted",children:n(`Version {version}
版本 {version}`,{version:String(o.version)})})]})},C(o.job))),t(Po,{of:e.items})]})}var hn="(form)";async function gn(e,o){let r=await $("GET",H(e,"",{version:o}));return r.inherits_notify&&r.spec&&(r.spec.notify=r.spec.notify?.filter(({task:s})=>s)),r}async function Ao({apply:e},o){try{return await $("PUT","/v1/jobs",{...e,expect:o.length>0?o:void 0})}catch(r){if(!U(r).message.includes('unknown field "expect"'))throw r;return $("PUT","/v1/jobs",e)}}var bn=async e=>(await $("POST","/v1/print",{job:e})).text??"";function gs(e,o){let r=`${e} ${o}`,[s,a]=w({});return ne(()=>{if(!o)return;let i=!1;return gn(e,o).then(({spec:l={}})=>bn(l)).then(l=>i||a({data:l,of:r}),l=>i||a({error:U(l),of:r})),()=>{i=!0}},[e,o,r]),s.of===r?s:{}}function Ro(e){let o=e?H(e,"/versions"):null,{data:r,of:s}=T(o,{on:["job"],job:e});return s===o&&r?.items||[]}var yn=e=>e.replace(/^([\da-f]{12})[\da-f]{28,52}(?=-dirty$|$)/,"$1");function No({versions:e,form:o}){let{file:r="",commit:s}=e.find(a=>a.commit)??e[0]??{};return s?t(x,{tone:"warn",children:n(`This job comes from Git ({file}, commit {commit}). Change it there: the next apply from Git undoes a change that is made here.
此作业来自 Git（{file}，提交 {commit}）。请在 Git 中修改：下次从 Git 应用时，在此处所做的更改会被覆盖。`,{file:r,commit:yn(s)})}):!o||!r||r===hn?null:t(x,{tone:"info",children:n(`This job was applied from {file}. The form keeps all settings, but not the comments and variables of that file.
此作业应用自 {file}。表单会保留所有设置，但不保留该文件中的注释和变量。`,{file:r})})}var Vi=`job "hello" {
  schedule {
    cron     = "30 2 * * *"
    timezone = "Europe/Berlin"
  }

  task "greet" {
    driver  = "shell"
    command = "echo hello from $ROTA_NODE"
  }
}
`;function bs({original:e,version:o,namespace:r}){let s=`draft ${k("job")}`,[a,i]=w(()=>({...eo("sessionStorage",s)})),[l,m]=w({}),[c,d]=w(),[u,p]=w(),[h,f]=w(!1),y=te(null),g={...e,...a},{plan:v,error:N,request:M,answered:X}=So(g,r),pe=X===M,ie=l.saved?.request===M?l.saved.answer:void 0;be(()=>qe("sessionStorage",s,ie?void 0:a),[s,a,ie]);let Pe=A=>{i(Z=>({...Z,...A,base:Z.base??(A.text===void 0?void 0:o)})),m(Z=>({...Z,saved:void 0})),d(void 0)},ze=A=>m({error:U(A).message}),le=Ne({to:"apply"}),wt=pe&&v!==void 0&&zt(v)&&!l.busy&&!ie,Mt=async()=>{if(!v)return;m({busy:!0});let A=o===void 0?[]:v.jobs.filter(({job:me})=>C(me)===k("job")),Z=await Ao(v,A.map(({job:me,action:We})=>({job:me,version:We==="create"?0:o??0})));m({saved:{request:M,answer:Z}}),i(me=>({...me,base:Z.items.find(({job:We})=>C(We)===k("job"))?.version??me.base})),ro()},Qt=A=>{let Z=A.files?.[0];Z&&Co(Z).then(me=>Pe({name:Z.name,text:me,notes:void 0}),me=>d(U(me).message)),A.value=""},Kt=t(b,{children:[g.text!==e.text&&!ie&&t("button",{onClick:()=>i({}),children:n(`Discard changes
放弃修改`)}),t("button",{onClick:()=>y.current?.click(),children:n(`Open a file
打开文件`)}),t("button",{"aria-disabled":le!=="",title:le||void 0,onClick:()=>f(!le),children:n(`Import
导入`)}),h&&t(cs,{onImported:Pe,onClose:()=>f(!1)}),t("input",{type:"file",hidden:!0,ref:y,onChange:A=>Qt(A.currentTarget)})]}),on=t(b,{children:[t("label",{class:"shadow-mode",title:n(`New jobs record their scheduled times, but start no runs until you release them.
新作业只记录计划时间，转为正式之前不启动运行。`),children:[t("input",{type:"checkbox",checked:g.shadow??!1,onChange:A=>Pe({shadow:A.currentTarget.checked})}),n(`Shadow mode
影子模式`)]}),t(io,{class:"primary save",off:!wt,denied:le,onClick:()=>{Mt().catch(ze)},children:n(`Save
保存`)})]});return t("div",{class:"columns workbench",children:[t(R,{title:g.name,actions:Kt,children:[t(To,{label:n(`Job file
作业文件`),text:g.text,onChange:A=>Pe({text:A}),diagnostics:pe?N?.diagnostics.filter(({file:A})=>A===g.name):void 0,reveal:u}),t("div",{class:"card-foot",children:[t("label",{class:"field",children:[n(`Namespace
命名空间`),t("input",{value:k("ns"),placeholder:r,onInput:A=>Ae({ns:A.currentTarget.value})})]}),t("label",{class:"field",children:[n(`Variables
变量`),t("textarea",{rows:1,placeholder:"NAME=VALUE",value:g.variables,onInput:A=>Pe({variables:A.currentTarget.value})})]})]})]}),t(R,{title:n(`Planned changes
保存后的效果`),actions:on,children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":n(`Planned changes
保存后的效果`),"aria-busy":!pe,children:[a.base!==void 0&&o!==void 0&&o>a.base&&t(x,{tone:"warn",children:n(`You started editing version {base}. Saving will replace version {version}, which was applied after that.
您的修改基于版本 {base}。保存将覆盖此后应用的版本 {version}。`,{base:String(a.base),version:String(o)})}),sn.value&&t(x,{tone:"warn",children:sn.value}),l.error&&t(x,{tone:"bad",children:l.error}),c&&t(x,{tone:"bad",children:c}),ie&&t(hs,{answer:ie}),le&&t(x,{tone:"info",children:le}),N&&!le&&t(ds,{error:N,onReveal:A=>p({...A})}),a.notes&&t(fs,{of:a.notes}),v&&!ie&&t(Lo,{plan:v})]})})]})}var Hi=({form:e,text:o,verified:r})=>e==="json"||!r&&/\b(var|local)[.[]|\bfile\(/.test(o);function Ui({job:e,source:o,namespace:r}){let s=Hi(o)&&k("form")!=="hcl",a=gs(e,s?o.version:0),{name:i}=Ve(e);return t(b,{children:[s&&o.form==="hcl"&&t(x,{tone:"info",children:[n(`The job's file uses variables or other files, so the editor shows their values.
此作业的文件使用了变量或其他文件，因此编辑器显示的是它们的值。`)," ",t("a",{href:D({form:"hcl"}),children:n(`Edit the original source
编辑应用时的原文`)})]}),t(z,{of:s?a:{data:o.text},children:l=>t(bs,{version:o.version,original:{name:`${i}.${s?"hcl":o.form}`,text:l,variables:""},namespace:r})})]})}function Gi(){let e=k("job"),o=e?H(e,"/source"):null,r=T(o,{on:["job"],job:e}),s=Ro(e),a=k("ns").trim()||(e?Ve(e).namespace:ao()),i=t("a",{class:"button",href:L("/ui/edit",{job:e}),children:n(`Use the form
使用表单`)});return t(I,{title:n(`Apply
应用`),actions:i,fill:!0,children:[t(No,{versions:s}),gt.value?e?t(z,{of:r.error||r.of===o?r:{},children:l=>t(Ui,{job:e,source:l,namespace:a},[gt.value,e].join())}):t(bs,{original:{name:"jobs.hcl",text:Vi,variables:""},namespace:a},gt.value):t(we,{})]})}function wn({of:{principal:e,kind:o,claimed:r,address:s}}){let a=[e&&_(o),r&&n(`name not verified
名称未经验证`),s].filter(Boolean).join(" · ");return t("span",{title:`${e??_(o)} · ${a}`,children:[e??_(o)," ",t("small",{children:a})]})}var Qi=()=>[{title:n(`Time
时间`),width:ee,cell:e=>t(S,{at:e.time})},{title:n(`Change
操作`),width:160,cell:e=>_(e.command)},{title:n(`Subject
对象`),cell:({subject:e})=>t(E,{text:e})},{title:n(`By
操作者`),cell:e=>t(wn,{of:e})}];function Ki(){let e={subject:k("subject").trim(),principal:k("principal").trim()},o=ae("/v1/audit",e,{on:["audit"]});return t(I,{title:n(`Audit
审计`),fill:!0,children:[t(Ce,{children:[t(Qe,{name:"subject",label:n(`Filter by subject
按对象筛选`),main:!0}),t(Qe,{name:"principal",label:n(`Exact user
操作者（全名）`)})]}),t(At,{list:o,label:n(`Audit
审计`),columns:Qi(),keyOf:({seq:r})=>String(r),empty:n(`No change matches the filter.
没有符合条件的操作。`)})]})}var Xi=.85;function _e({used:e,limit:o,text:r}){let s=o>0?Math.min(e/o,1):0;return t("span",{class:"meter",children:[t("span",{class:"track",children:t("span",{class:s>=Xi?"warn":"busy",style:{width:`${s*100}%`}})}),r??`${O(e)} / ${O(o)}`]})}function Wt(e){let o=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4),r=e/1024**o;return`${r.toFixed(o>0&&r<10?1:0)} ${["B","KiB","MiB","GiB","TiB"][o]??""}`}var vn=(e=0)=>`${Math.round(e*100)}%`,Zi=e=>`${e.days?.join(",")??""} ${[e.from,e.to].join("–")} ${e.timezone??"UTC"}: ${n(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min,max:e.max})}`;function Yi({steps:e}){return t("span",{class:"spaced",children:e.map(({request:o,state:r,name:s,error:a})=>t("span",{title:a,children:t(P,{state:r,children:[s,_(r),a].filter(Boolean).join(" · ")})},o))})}var el=()=>[{title:n(`Time
时间`),width:ee,cell:({at:e})=>t(S,{at:e})},{title:n(`Decision
决策`),width:190,cell:({kind:e,nodes:o,want:r})=>`${e==="up"?n(`Scale up
扩容`):n(`Scale down
缩容`)} ${o} → ${r}`},{title:n(`Load
负载`),width:80,show:"minor",cell:({load:e})=>vn(e)},{title:n(`Reason
原因`),cell:({reason:e})=>t(E,{text:e})},{title:n(`Steps
步骤`),cell:Yi}];function tl({events:e}){let o=e.flatMap(({steps:r})=>r.flatMap(({state:s,request:a})=>s==="missing"?a:[])).join(", ");return o===""?null:t(x,{tone:"bad",children:[n(`Scaling up is suspended, because the machines of {requests} have not joined. Terminate them at the provider, then run:
已停止购买：{requests} 的机器未加入。请先在提供方释放它们，然后执行：`,{requests:o})," ",t("code",{children:"rota autoscale resume"})]})}function ol({settings:e}){let o=T("/v1/nodes/summary",{on:["node","run"],every:5e3}).data,r=s=>o?o.servers[s]+o.workers[s]:0;return t("div",{class:"card padded",children:t(se,{rows:[[n(`Provider
提供方`),e.provider?_(e.provider):n(`off
已关闭`)],[n(`Nodes ready
就绪节点`),o&&String(r("ready_for_jobs"))],[n(`Load
负载`),o&&t(_e,{used:r("load"),limit:r("capacity")})],[n(`Limits
范围`),e.provider&&n(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min??0,max:e.max??0})],[n(`Limits by time of day
分时段范围`),e.hours?.map(Zi).join(" · ")],[n(`New nodes per hour
每小时最多新增`),e.max_per_hour],[n(`Managed join tokens
所管理工作节点的加入令牌`),e.worker_tokens?.join(", ")],[n(`Scale up above
扩容阈值`),e.provider&&vn(e.scale_up_at)],[n(`Scale down below
缩容阈值`),e.provider&&vn(e.scale_down_at)],[n(`Window
观察窗口`),e.provider&&Xe(e.window)],[n(`Scale-up cooldown
扩容冷却`),e.provider&&Xe(e.up_cooldown)],[n(`Scale-down cooldown
缩容冷却`),e.provider&&Xe(e.down_cooldown)]]})})}function nl(){let e=T("/v1/autoscale",{on:["node","audit"],every:5e3});return t(I,{title:n(`Autoscaling
自动伸缩`),children:t(z,{of:e,children:({settings:o,events:r})=>t(b,{children:[t(tl,{events:r}),t(ol,{settings:o}),t(R,{title:n(`Decisions
决策`),children:o.provider||r.length>0?t(W,{label:n(`Decisions
决策`),columns:el(),rows:r,keyOf:({index:s})=>String(s),empty:n(`None yet.
暂无。`)}):t(B,{children:[t("p",{children:n(`Autoscaling is off. An admin can turn it on with:
自动伸缩未开启。管理员可用以下命令开启：`)}),t("code",{children:"rota autoscale set --help"})]})})]})})})}V(["off","已关闭"]);var kn=["30 2 * * *","*/15 9-17 * * MON-FRI","0 6 1 * *","@weekly"],rl=["UTC",...Intl.supportedValuesOf("timeZone")];function sl({dst:e}){if(!e)return null;let o=e==="gap"?n(`The clock change skips this time, so the job runs right after the change.
该时间被时钟跳过，因此在其后立即运行。`):n(`This time occurs twice because of the clock change.
该时间会出现两次。`);return t("span",{class:"spaced",title:o,children:[t(P,{state:"late",children:_(e)}),o]})}var al=e=>[{title:n(`Due
计划时间`),width:ee,cell:({time:o})=>t(S,{at:o,zone:e})},{title:e,width:230,show:"minor",cell:({time:o})=>t("span",{class:"mono local",children:o})},{title:n(`From now
距现在`),width:130,cell:({time:o})=>t(St,{at:o})},{title:n(`Daylight saving
夏令时`),cell:sl}];function xn({name:e,label:o,placeholder:r,list:s}){return t("label",{class:"field",children:[o,t("input",{name:e,class:e==="expr"?"mono":"","data-key":e==="expr"?"/":void 0,list:s,value:k(e),placeholder:r,spellcheck:!1,autocomplete:"off",onInput:a=>Ae({[e]:a.currentTarget.value})})]})}function il(){let e=k("expr").trim()||kn[0],o=k("tz").trim()||"UTC",r=T(L("/v1/cron",{expr:e,tz:o,after:k("after").trim(),lang:ue.value}),{every:1e4});return t(I,{title:n(`Cron
Cron`),zone:q(void 0,o),children:[t("div",{class:"card padded cron",children:[t(xn,{name:"expr",label:n(`Expression
表达式`),placeholder:kn[0]??""}),t(xn,{name:"tz",label:n(`Time zone
时区`),placeholder:o,list:"zones"}),t(xn,{name:"after",label:n(`After
之后`),placeholder:"2027-03-27T00:00:00Z"}),t("datalist",{id:"zones",children:rl.map(s=>t("option",{value:s},s))}),t("p",{class:"spaced",children:[t("span",{class:"muted",children:n(`Minute, hour, day of month, month, day of week; or with seconds first. Try:
依次为分、时、日、月、星期，最前面可加秒。例如：`)}),kn.map(s=>t("a",{class:"tag mono",href:D({expr:s}),children:s},s))]})]}),t(z,{of:r,children:({words:s,timezone:a,times:i})=>t(R,{title:s,class:"cron-times",children:t(W,{label:n(`Due times
计划时间`),columns:al(a),rows:i,keyOf:({time:l})=>l,empty:n(`This expression has no future times.
不会再触发。`)})})})]})}V(["leader","主节点"]);function ll({from:e,until:o,restarted:r}){let s=he(j(o)-j(e)),a=r?n(`for at most {duration}; nodes were down
最多持续{duration}，期间节点停机`,{duration:s}):n(`for {duration}
持续{duration}`,{duration:s});return{id:`outage ${e??""}`,at:j(e),kind:"leader",state:"no_leader",subject:"",detail:a}}var Tn=[["leader","leader_elected,leader_transferred"],["node","node_joined,node_lost,node_stopped,node_back,node_left,agent_restarted,agent_crashed,version_changed"],["problem","problem_started,problem_ended"],["cluster","format_raised,clock_set,backup_restored"]];function cl({from:e,to:o,problem:r,text:s,kind:a},i){return i==="problem"?`${_(r??"")}: ${s}`:a==="agent_crashed"?n(`Restarted after a crash, a kill or a power cut
在崩溃、被强制终止或断电后重新启动`):e?o?`${e} → ${o}`:a==="backup_restored"?n(`Backup of {from}
{from} 的备份`,{from:e}):n(`Previously {from}
此前为 {from}`,{from:e}):""}function ml(e){let{seq:o,at:r,kind:s,node:a="",namespace:i,job:l,more:m=0,more_nodes:c=[]}=e,d=Tn.find(([,h])=>h.split(",").includes(s))?.[0]??"cluster",u=m>0&&n(`Other workers: {more} ({names})
另有 {more} 个工作节点（{names}）`,{more:m,names:c.join(", ")+(m>c.length?", …":"")}),p=[cl(e,d),u].filter(Boolean).join(" · ");return{id:`history ${o}`,at:j(r),kind:d,state:s,subject:a,detail:p,job:i&&l?C({namespace:i,job:l}):void 0}}var dl=()=>[{title:n(`Time
时间`),width:ee,cell:({at:e,job:o})=>t(S,{at:e,job:o})},{title:n(`Kind
类型`),width:110,show:"minor",cell:({kind:e})=>_(e)},{title:n(`Event
事件`),width:170,cell:({state:e})=>t(P,{state:e})},{title:n(`Subject
对象`),share:16,cell:({subject:e,job:o})=>o?t(ve,{id:o}):e?t(it,{names:[e]}):t(ge,{})},{title:n(`Details
详情`),cell:({subject:e,job:o,detail:r})=>t(E,{text:[o&&e,r].filter(Boolean).join(" · "),job:o})},{title:n(`Run
运行`),width:134,show:"minor",cell:({run:e})=>t(Y,{id:e})}],pl="draining,maintenance,standby,faulty";function ul(){let e=Tn.find(([d])=>d===k("kind"))?.[1],o=T(L("/v1/cluster-events",{kinds:e,per_page:1e3}),{on:["leader","node"],every:5e3}),r=T("/v1/outages",{on:["leader"],every:1e4}),s=T("/v1/nodes?role=server&per_page=1000",{on:["node"]}),a=T(`/v1/nodes?role=worker&state=${pl}&per_page=1000`,{on:["node"]}),i=T("/v1/notifications?namespace=*&per_page=1000",{on:["notification"]}),l=[o,r,s,a,i],m=[...o.data?.items.map(ml)??[],...vr.value,...r.data?.items.map(ll)??[],...[s,a].flatMap(({data:d})=>d?.items??[]).filter(d=>xr(d.set_status,d)).map(d=>kr(d,d.set_status)),...i.data?.items.map(d=>Tr(d))??[]],c=[...new Map(m.map(d=>[d.id,d])).values()].filter(({kind:d})=>!k("kind")||d===k("kind")).sort((d,u)=>u.at-d.at);return t(I,{title:n(`Events
事件`),fill:!0,children:[t(Ce,{children:[t($e,{name:"kind",label:n(`Kind
类型`),all:n(`Any kind
所有类型`),words:[...Tn.map(([d])=>d),"notification"]}),t("span",{class:"muted",children:n(`Delivered notifications and earlier drains appear only if this tab has seen them.
已送达的通知和较早的排空操作仅在本标签页观察到时才会显示。`)})]}),t(ye,{of:l.find(({error:d})=>d)??{}}),t(W,{main:!0,label:n(`Events
事件`),columns:dl(),rows:l.every(({data:d,error:u})=>d??u)?c:void 0,keyOf:({id:d})=>d,empty:n(`There are no events.
没有事件。`)})]})}function Eo({namespace:e,name:o}){let r=C({namespace:e,name:o});return t("a",{class:"name",href:L("/ui/executors",{ns:e,app:o}),title:r,children:t(at,{id:r})})}var fl=e=>({verb:n(`Delete
删除`),dangerous:!0,body:t("p",{children:n(`The app's executors can no longer register. An app cannot be deleted while a job or a run calls it.
该应用的执行器将无法再注册。仍被作业或运行调用的应用不能删除。`)}),targets:[{name:Q(C(e)),requires:{to:"administer"},perform:()=>$("DELETE",L(`/v1/executor-apps/${encodeURIComponent(e.name)}`,{namespace:e.namespace}))}]});function hl({app:e}){return e.token_missing?t(P,{state:"missing",children:n(`token missing
缺少令牌`)}):e.executors>0?t(P,{state:"ok"}):t(P,{state:"degraded",children:n(`no executor
没有执行器`)})}var gl=()=>[{title:n(`App
应用`),cell:e=>t(Eo,{...e})},{title:n(`State
状态`),width:150,cell:e=>t(hl,{app:e})},{title:n(`Executors
执行器`),width:100,cell:e=>O(e.executors)},{title:n(`Running
运行中`),width:90,show:"minor",cell:e=>O(e.running)},{title:n(`Networks
网段`),show:"minor",cell:e=>t(E,{text:e.networks.join(", ")})},{title:n(`Token secret
令牌所在的机密`),show:"minor",cell:e=>t(E,{text:e.token_secret})},{...De(e=>[fl(e)]),width:90}],bl=()=>[{title:n(`Address
地址`),cell:({address:e})=>t(E,{text:e})},{title:n(`Running
运行中`),width:90,cell:({running:e})=>O(e)},{title:n(`App
应用`),cell:({namespace:e,app:o})=>t(Eo,{namespace:e,name:o})},{title:n(`Registered
注册时间`),width:ee,cell:e=>t(S,{at:e.registered_at})}];function yl(){return t(B,{children:[t("p",{children:n(`There are no executor apps. To connect an application:
没有执行器应用。接入应用的步骤：`)}),t("p",{children:n(`1. Set xxl_job_listen on the servers, and store the app's access token as a secret.
1. 在服务器上设置 xxl_job_listen，并将应用的访问令牌保存为机密。`)}),t("p",{children:n(`2. As an admin, apply a job file with an executor_app block.
2. 以管理员身份应用包含 executor_app 块的作业文件。`)}),t("p",{children:n(`3. Set the application's XXL-JOB admin address and token, and restart it.
3. 修改应用的 XXL-JOB 调度中心地址和令牌，然后重启应用。`)})]})}function wl(){let e={on:["audit"],every:3e3},o=ae("/v1/executor-apps",je(),e),r=ae("/v1/executors",{...je(),app:k("app")},e,"executors"),s=k("app")&&!o.data?.next_page_token&&o.rows?.filter(({name:a})=>a===k("app"));return t(I,{title:n(`Executors
执行器`),children:[t("p",{class:"description",children:n(`Executors are instances of your applications. They run the handlers of xxl-job tasks.
执行器是应用的实例，负责运行 xxl-job 任务的处理器（JobHandler）。`)}),t(lt,{children:t(uo,{name:"app",label:n(`App
应用`)})}),o.data?.items.length===0&&!k("page")?t(yl,{}):t(b,{children:[t(ke,{label:n(`Executor apps
执行器应用`),list:s?{...o,rows:s}:o,columns:gl(),keyOf:C,empty:n(`No app matches the filter.
没有符合条件的应用。`)}),t(R,{title:n(`Registered executors
已注册的执行器`),children:t(ke,{label:n(`Registered executors
已注册的执行器`),list:r,columns:bl(),keyOf:({namespace:a,app:i,address:l})=>`${a}/${i} ${l}`,empty:n(`No executor is registered. If a server refused one, its log has the reason.
没有已注册的执行器。如果注册被拒绝，服务器的日志中有原因。`)})})]})]})}var ys=e=>/(?<!\$)\$\{/.test(e),ws=e=>/(?<!\$)\$\{expr\./.test(e),vs=e=>e.split("${").join("$${"),ks=e=>e.split("$${").join("${"),Ye=(e=[],o,r)=>e.map((s,a)=>a===o?{...s,...r}:s),et=(e=[],o)=>e.filter((r,s)=>s!==o),Et=(e=[],o,r)=>[...e.filter(s=>s!==o),...r?[o]:[]];function $o(e,o=[]){let r=o.length+1;for(;o.some(({name:s})=>s===`${e}${r}`);)r++;return`${e}${r}`}function xs({tasks:e=[],notify:o=[]},r=""){let s=JSON.stringify([e,o]);return s.includes(`{tasks.${r}.`)||s.includes(`"tasks.${r}.`)}function Ts(e,o,r){let s=a=>a===""&&!o?r:a;return{...e,schedules:e.schedules?.map(a=>({...a,timezone:s(a.timezone)}))}}function Cn(e,o,r){let s=e.tasks?.[o]?.name,a=l=>l===s?r:l,i=e.tasks?.map(l=>({...l,depends_on:l.depends_on&&[...new Set(l.depends_on.flatMap(m=>a(m)??e.tasks?.[o]?.depends_on??[]))],shards:l.shards&&{...l.shards,items_from:a(l.shards.items_from)}}));return{...e,tasks:r===void 0?et(i,o):Ye(i,o,{name:r}),output_from:a(e.output_from),notify:e.notify?.filter(({task:l})=>r!==void 0||l!==s).map(l=>({...l,task:a(l.task),params_from:a(l.params_from)}))}}var vl={exec:{process:!0},shell:{process:!0,script:!0},podman:{process:!0,image:!0},http:{request:!0},"xxl-job":{handler:!0}},$t=e=>vl[e||"exec"]??{};function Cs(e,o,r){let{process:s,script:a,image:i,request:l,handler:m}=$t(o);return{driver:o,command:s?e.command:void 0,args:s&&!a?e.args:void 0,env:s?e.env:void 0,user:s?e.user??r:void 0,shell:void 0,http:l?{url:""}:void 0,handler:m?{app:"",name:""}:void 0,shards:e.shards?.per_executor?void 0:e.shards,container:i?{image:""}:void 0}}var Fo=({handler:e,shards:o})=>o?.per_executor?"broadcast":e?.routing||"round_robin";function Ss({handler:e,shards:o},r){return r==="broadcast"?{handler:{...e,routing:void 0},shards:{...o,per_executor:!0}}:{handler:{...e,routing:r},shards:o?.per_executor?void 0:o}}function _s({name:e,driver:o,command:r,http:s,container:a,handler:i}){return i?!e||!i.app||!i.name:!e||!($t(o).process&&!a?r:s?.url??a?.image??!0)}function Ps(e,o){let r=new Set(o?.tasks?.map(({command:a})=>a)),s=({driver:a,command:i})=>$t(a).script&&i?.includes(`
`)&&!r.has(i)?i.replace(/\n?$/,`
`):i;return{...e,tasks:e.tasks?.map(a=>({...a,command:s(a)}))}}function Sn({add:e=[],mute:o=[]},r,s){return e.includes(s)||r.includes(s)&&!o.includes(s)&&!o.includes("all")}function Ls(e=[],o,r,s,a){let i=e.find(c=>c.name===o)??{name:o},l={...i,add:Et(i.add,s,!1),mute:Et(i.mute,s,!1)};return Sn(l,r,s)!==a&&l[a?"add":"mute"].push(s),(e.includes(i)?e.map(c=>c===i?l:c):[...e,l]).filter(({add:c,mute:d,after_failures:u})=>!!c?.length||!!d?.length||!!u)}function As(e,o){let r=new Map,s="job";for(let a of e.split(`
`).slice(0,Math.max(0,o))){let i=/^ {2}(\w+) (".*" )?\{$/.exec(a)?.[1];i&&(s=`${i} ${r.get(i)??0}`,r.set(i,(r.get(i)??0)+1))}return s}V(["off","已关闭"]);var qt=pr(0),_n=cr([]);function K({label:e,value:o,onChange:r,error:s,hint:a=s,rows:i,wide:l,type:m="text",...c}){let d=dr(),u=s!==void 0;be(()=>{if(u)return qt.value++,()=>{qt.value--}},[u]);let p={...c,id:d,value:o??"",spellcheck:!1,autocomplete:"off",autocapitalize:"off","aria-invalid":u,"aria-describedby":a&&`${d}-hint`,onInput:h=>r(h.currentTarget.value)};return t("div",{class:l??i?"field wide":"field",children:[t("label",{for:d,children:e}),i?t("textarea",{...p,class:"mono",rows:Math.min(20,Math.max(i,p.value.split(`
`).length))}):t("input",{...p,type:m}),a&&t("small",{id:`${d}-hint`,children:a})]})}function Ie({value:e,onChange:o,hint:r,...s}){let a=e??"",[i]=w(ys(a)),[l]=w(ws(a)),m=mr(_n),c=s.rows??(a.includes(`
`)?1:void 0);if(!i)return t(K,{...s,rows:c,hint:r,value:ks(a),onChange:p=>o(vs(p))});let d=l?n(`This value contains an expression. Edit it as HCL.
此值包含表达式，请以 HCL 编辑。`):n("In this value, ${…} is replaced when the task starts. Write $${ for the characters themselves.\n此值中的 ${…} 会在任务启动时被替换。如需这些字符本身，请写 $${。"),u=l?a.replace(/(?<!\$)\$\{expr\.(\d+)\}/g,(p,h)=>`\${${m[Number(h)]?.source??""}}`):a;return t(K,{...s,rows:c,hint:d,readOnly:l,value:u,onChange:o})}function Je({label:e,name:o,value:r,options:s,onChange:a}){let i=Object.entries(r in s?s:{...s,[r]:r});return t(oe,{label:e,name:o,value:r,options:i,onChange:l=>a(l.currentTarget.value)})}function Me({label:e,checked:o=!1,onChange:r}){return t(Ee,{label:e,checked:o,onChange:s=>r(s.currentTarget.checked)})}function Ft({label:e,children:o}){return t("div",{class:"field wide",role:"group","aria-label":e,children:[e,t("div",{class:"checks",children:o})]})}var Rs=[86400,3600,60,1];function bt({label:e,name:o,value:r,placeholder:s,onChange:a}){let[{amount:i,unit:l},m]=w(()=>{let u=xt(r??"")/1e3,p=u?Rs.find(h=>u%h===0)??1:60;return{amount:u?String(u/p):"",unit:p}}),c=(u,p)=>{m({amount:u,unit:p}),a(Number(u)?`${(Number(u)*p).toFixed(3)}s`:void 0)},d=[n(`days
天`),n(`hours
小时`),n(`minutes
分钟`),n(`seconds
秒`)];return t("div",{class:"field",children:[e,t("div",{class:"amount",children:[t("input",{type:"number",name:o,min:0,step:"any","aria-label":e,placeholder:s,value:i,onInput:u=>c(u.currentTarget.value,l)}),t("select",{name:`${o}-unit`,"aria-label":n(`Unit of: {field}
{field}的单位`,{field:e}),value:l,onChange:u=>c(i,Number(u.currentTarget.value)),children:Rs.map((u,p)=>t("option",{value:u,children:d[p]},u))})]})]})}function Pn({of:e}){return t(b,{children:[...new Set(e.map(({summary:o,detail:r})=>r||o))].map(o=>t(x,{tone:"bad",children:t("span",{lang:"en",children:o})},o))})}function Be({title:e,problems:o=[],onRemove:r,children:s}){return t("div",{class:"item",role:"group","aria-label":e,children:[s,t(Pn,{of:o}),r&&t("button",{type:"button",class:"link remove","aria-label":`${n(`Remove
移除`)} ${e}`,onClick:r,children:n(`Remove
移除`)})]})}function Ns({spec:e,change:o,problemsOf:r}){let s=T(L("/v1/receivers",{namespace:e.namespace,per_page:1e3}),{on:["audit"]}),a={failure:n(`A run fails
运行失败`),recovered:n(`The job recovers
作业恢复`),missed:n(`A run is missed
错过运行`),late:n(`A run is late
运行延迟`),success:n(`A run succeeds
运行成功`)},i=({items:l})=>{let m=l.filter(c=>!c.spec.every);return m.length===0?t(B,{children:n(`This namespace has no receivers.
此命名空间没有接收方。`)}):m.map(({spec:{name:c,kind:d,on:u=[]}})=>{let p=e.receivers?.findIndex(h=>h.name===c)??-1;return t(Be,{title:c,problems:r(`receiver ${p}`),children:t(Ft,{label:n(`Notify {name} ({kind}) when:
在以下情况通知 {name}（{kind}）：`,{name:c,kind:d}),children:Object.entries(a).map(([h,f])=>t(Me,{label:f,checked:Sn(e.receivers?.[p]??{},u,h),onChange:y=>o({receivers:Ls(e.receivers,c,u,h,y)})},h))})},c)})};return t(R,{title:n(`Alerts
告警`),actions:t(F,{action:xo(e.namespace)}),children:t(z,{of:s,children:i})})}function kl(e=""){if(/^\w+$/.test(e))return n(`Scripts read it as {variable}.
脚本中通过 {variable} 读取。`,{variable:`$ROTA_PARAM_${e.toUpperCase()}`})}function Es({spec:{params:e=[]},change:o,problemsOf:r}){let s=()=>o({params:[...e,{name:$o("param",e),default:""}]}),a={"":n(`Text
文本`),number:n(`Number
数字`),bool:n(`True or false
布尔值`)};return t(R,{title:n(`Parameters
参数`),actions:t("button",{onClick:s,children:n(`Add a parameter
添加参数`)}),children:[e.length===0&&t(B,{children:n(`A parameter is a value that you can set when you start the job.
参数是启动作业时可以设置的值。`)}),e.map((i,l)=>{let m=c=>o({params:Ye(e,l,c)});return t(Be,{title:`${n(`Parameter
参数`)} ${l+1}`,problems:r(`param ${l}`),onRemove:()=>o({params:et(e,l)},!0),children:[t(K,{label:n(`Parameter name
参数名称`),name:"param",value:i.name,hint:kl(i.name),onChange:c=>m({name:c})}),t(Je,{label:n(`Type
类型`),name:"type",value:i.type==="string"?"":i.type??"",options:a,onChange:c=>m({type:c})}),!i.required&&t(K,{label:n(`Default value
默认值`),name:"default",value:i.default,onChange:c=>m({default:c})}),t(K,{label:n(`Description
描述`),name:"param-description",wide:!0,value:i.description,onChange:c=>m({description:c})}),t(Me,{label:n(`Required
必填`),checked:i.required,onChange:c=>m({required:c,default:c?void 0:""})})]},l)})]})}var xl=100;function $s(e){let o=JSON.stringify(e),[r,s]=w({of:"",text:""});ne(()=>{let c=!1,d=()=>{bn(JSON.parse(o)).then(p=>c||s({of:o,text:p}),p=>{c||(s(h=>({...h,of:o,error:U(p)})),lo(U(p))&&(u=setTimeout(d,Ct)))})},u=setTimeout(d,xl);return()=>{c=!0,clearTimeout(u)}},[o]);let{plan:a,error:i,request:l,answered:m}=So({name:hn,text:r.text,variables:""},"");return r.error?{text:r.text,error:r.error,current:r.of===o}:{text:r.text,plan:a,error:i,current:r.of===o&&m===l}}function Fs({spec:{namespace:e=""},reviewed:{text:o,plan:r,error:s,current:a},base:i,blocked:l,onSaved:m,onDiscard:c}){let[d,u]=w({}),p=r?.jobs[0],h=i===0&&p!==void 0&&p.action!=="create",f=l||(h?n(`A job with this name already exists. Choose another name.
已存在同名作业，请换一个名称。`):""),y=async()=>{!r||!p||(u({busy:!0}),await Ao(r,[{job:p.job,version:i}]),ro(),m())},g=t(io,{class:"primary save",off:!a||!r||!zt(r)||f!==""||d.busy,denied:Ne({to:"apply",namespace:e}),onClick:()=>{y().catch(v=>u({error:U(v).message}))},children:n(`Save
保存`)});return t("div",{class:"stack review",children:[t(R,{title:n(`Planned changes
保存后的效果`),actions:g,children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":n(`Planned changes
保存后的效果`),"aria-busy":!a,children:[d.error&&t(x,{tone:"bad",children:d.error}),f&&t(B,{children:f}),!f&&s&&(s.diagnostics.length>0?t(Pn,{of:s.diagnostics}):t(x,{tone:"bad",children:s.message})),!f&&r&&t(Lo,{plan:r})]})}),t(R,{title:n(`Job file
作业文件`),actions:c&&t("button",{onClick:c,children:n(`Discard changes
放弃修改`)}),children:t("pre",{tabIndex:0,role:"group","aria-label":n(`Job file
作业文件`),children:o})})]})}var Oo=["MON","TUE","WED","THU","FRI","SAT","SUN"],Tl=/^([0-5]?\d) ([01]?\d|2[0-3]) (\*|[12]?\d|3[01]) \* (\*|(?:(?:MON|TUE|WED|THU|FRI|SAT|SUN),?)+)$/;function Os({cron:e="",every:o,at:r}){let[s,a="0",i="9",l="*",m="*"]=Tl.exec(e)??[],c={time:`${i.padStart(2,"0")}:${a.padStart(2,"0")}`,days:m==="*"?Oo.slice(0,5):m.split(","),day:l==="*"?"1":l};return o||r?{...c,repeat:o?"interval":"at"}:!s||l!=="*"&&m!=="*"?{...c,repeat:"cron"}:{...c,repeat:m!=="*"?"weekly":l!=="*"?"monthly":"daily"}}function js(e,{time:o,days:r,day:s}){let[a=0,i=0]=o.split(":").map(Number),l=e==="monthly"?s:"*",m=e==="weekly"?Oo.filter(c=>r.includes(c)).join():"*";return o&&l&&m?`${i} ${a} ${l} * ${m}`:""}var Cl=["UTC",...Intl.supportedValuesOf("timeZone")],Ln=()=>({cron:"0 9 * * *",timezone:""}),An=Intl.DateTimeFormat().resolvedOptions().timeZone;function Is({timezone:e,namespace:o=""}){let{data:r,error:s}=T(L("/v1/defaults",{per_page:1e3})),a=r?.items.find(i=>i.namespace===(o||"default"));return{zone:e??a?.timezone,unknown:r?"":s?.message??n(`Loading…
加载中…`)}}var Ds=e=>[e.only_on,e.blackout,e.jitter,e.not_before,e.not_after,e.day_match].some(Boolean);function Sl({spec:e,schedule:o,zone:r}){let{cron:s}=o,a={expr:s,tz:r,n:3,lang:ue.value,job:e.name,namespace:e.namespace},{data:i}=T(s?L("/v1/cron",a):null);return t("p",{class:"wide upcoming",role:"status",children:[i&&t("strong",{children:`${i.words} (${i.timezone})`}),Ds(o)&&n(`A calendar or other settings of this schedule change its times. The plan lists them.
此计划的日历或其他设置会改变触发时间，实际时间见变更预览。`),!Ds(o)&&i?.times.map(({time:l})=>t("span",{class:"ticking",children:Jr(Date.parse(l),Sr(i.timezone))},l))]})}function _l({schedule:e,zone:o,change:r}){let[{repeat:s,...a},i]=w(()=>Os(e)),l=(c,d=s)=>{i({...a,...c,repeat:d});let u=d==="cron"?e.cron??"":js(d,{...a,...c}),p={at:void 0,every:void 0,from:void 0,cron:void 0};r(d==="interval"?{...p,every:"1h",day_match:void 0}:{...p,cron:u})},m={daily:n(`Every day
每天`),weekly:n(`Every week
每周`),monthly:n(`Every month
每月`),interval:n(`At an interval
按固定间隔`),cron:n(`Cron expression
Cron 表达式`),...s==="at"&&{at:n(`At fixed times
在指定时间`)}};return t(b,{children:[t(Je,{label:n(`Repeat
重复`),name:"repeat",value:s,options:m,onChange:c=>l({},c)}),s==="monthly"&&t(K,{label:n(`Day of the month
每月几号`),name:"day",type:"number",value:a.day,onChange:c=>l({day:c})}),["daily","weekly","monthly"].includes(s)&&t(K,{label:n(`Time of day
时间`),name:"time",type:"time",value:a.time,onChange:c=>l({time:c})}),s==="interval"&&t(bt,{label:n(`Interval
间隔`),name:"every",value:e.every,onChange:c=>r({every:c})}),s==="cron"&&t(K,{label:n(`Expression
表达式`),name:"cron",placeholder:"*/15 9-17 * * MON-FRI",value:e.cron,onChange:c=>r({cron:c})}),t(K,{label:n(`Time zone
时区`),name:"timezone",list:"zones",placeholder:o,value:e.timezone,onChange:c=>r({timezone:c})}),s==="weekly"&&t(Ft,{label:n(`Days of the week
星期`),children:Oo.map((c,d)=>t(Me,{label:ft(`2024-01-0${d+1}`,{weekday:"short"}),checked:a.days.includes(c),onChange:u=>l({days:Et(a.days,c,u)})},c))})]})}function Js({spec:e,change:o,problemsOf:r,inherited:s}){let a=({timezone:m})=>m?.length?m:s??(m===""?An:"UTC"),{schedules:i=[]}=e,l=t("button",{onClick:()=>o({schedules:[...i,Ln()]}),children:n(`Add a schedule
添加计划`)});return t(R,{title:n(`Schedule
计划`),actions:l,children:[i.length===0&&t(B,{children:n(`The job has no schedule.
此作业没有计划。`)}),i.map((m,c)=>t(Be,{title:`${n(`Schedule
计划`)} ${c+1}`,problems:r(`schedule ${c}`),onRemove:()=>o({schedules:et(i,c)},!0),children:[t(_l,{schedule:m,zone:a(m),change:d=>o({schedules:Ye(i,c,d)})}),m.cron&&t(Sl,{spec:e,schedule:m,zone:a(m)})]},c)),t("datalist",{id:"zones",children:Cl.map(m=>t("option",{value:m},m))})]})}var Rn=()=>({round_robin:n(`Round robin
轮询`),failover:n(`Failover
故障转移`),least_busy:n(`Least busy
最空闲`),consistent_hash:n(`Consistent hash
一致性哈希`),broadcast:n(`Broadcast
分片广播`)});function Ms({job:{namespace:e,spec:o}}){let r=o?.tasks.flatMap(s=>s.handler?{...s.handler,task:s.name,routing:Fo(s)}:[]);return r?.length?t(W,{label:n(`Handler
处理器`),rows:r,columns:[{title:n(`Task
任务`),show:"minor",cell:({task:s})=>t(E,{text:s})},{title:n(`Handler
处理器`),cell:({name:s})=>t(E,{text:s})},{title:n(`App
应用`),cell:({app:s})=>t(Eo,{namespace:e,name:s})},{title:n(`Parameters
参数`),cell:({params:s})=>s?t("code",{title:s,children:s}):t(ge,{})},{title:n(`Routing
路由策略`),width:150,cell:({routing:s})=>Rn()[s]??s}],keyOf:({task:s})=>s,empty:""}):null}var Bs=/^[\p{L}\p{N}][\p{L}\p{M}\p{N}._-]*$/u;function Pl([e,o],r){let s=/^\$\{secrets\.([^}]+)\}$/.exec(o)?.[1];return{name:e,value:s??o,secret:s!==void 0,key:r}}function zs({task:e,change:o}){let[r,s]=w(()=>Object.entries(e.env??{}).map(Pl)),a=l=>{s(l);let m=l.filter(({name:c,value:d,secret:u})=>c&&(!u||Bs.test(d)));o({env:Object.fromEntries(m.map(({name:c,value:d,secret:u})=>[c,u?`\${secrets.${d}}`:d]))})},i=()=>s([...r,{name:"",value:"",secret:!1,key:(r.at(-1)?.key??0)+1}]);return t(b,{children:[r.map(({name:l,value:m,secret:c,key:d},u)=>{let p=g=>a(Ye(r,u,g)),h=c?K:Ie,f=l?r.slice(0,u).some(g=>g.name===l):m!=="",y=c&&l!==""&&!Bs.test(m);return t("div",{class:"wide row",children:[t(K,{label:n(`Variable
变量`),name:"env",value:l,error:f?n(`Each variable needs its own name.
变量名称不能为空或重复。`):void 0,onChange:g=>p({name:g})}),t(h,{label:c?n(`Name of the secret
机密名称`):n(`Value
值`),name:"env-value",value:m,error:y?n(`Enter the name of a secret.
请输入机密的名称。`):void 0,onChange:g=>p({value:g})}),t(Me,{label:n(`From a secret
取自机密`),checked:c,onChange:g=>p({secret:g})}),t("button",{class:"link",onClick:()=>a(et(r,u)),children:n(`Remove
移除`)})]},d)}),t("p",{class:"wide",children:t("button",{class:"link",onClick:i,children:n(`Add an environment variable
添加环境变量`)})})]})}var Ws=()=>kt.value?.as?.[0],Nn=e=>({name:e,driver:"shell",user:Ws()}),jo=({driver:e})=>$t(e).process;function Ll({task:{args:e=[]},change:o}){return t(b,{children:[e.map((r,s)=>t("div",{class:"wide row",children:[t(Ie,{label:n(`Argument {n}
命令行参数 {n}`,{n:s+1}),name:"arg",value:r,onChange:a=>o({args:e.with(s,a)})}),t("button",{class:"link",onClick:()=>o({args:et(e,s)},!0),children:n(`Remove
移除`)})]},s)),t("p",{class:"wide",children:t("button",{class:"link",onClick:()=>o({args:[...e,""]}),children:n(`Add an argument
添加命令行参数`)})})]})}function Al({task:e,change:o}){let{handler:r,shards:s}=e,a=l=>o({handler:{...r,...l}}),i=Rn();return s&&!s.per_executor&&delete i.broadcast,t(b,{children:[t(K,{label:n(`App
应用`),name:"app",value:r?.app,onChange:l=>a({app:l})}),t(K,{label:n(`Handler
处理器`),name:"handler",value:r?.name,onChange:l=>a({name:l})}),t(Je,{label:n(`Routing
路由策略`),name:"routing",value:Fo(e),options:i,onChange:l=>o(Ss(e,l))}),t(Ie,{label:n(`Parameters
参数`),name:"params",rows:2,value:r?.params,onChange:l=>a({params:l})})]})}function Rl({task:e,change:o}){let{http:r,container:s}=e,a={name:"command",value:e.command,onChange:i=>o({command:i})};if(r){let i=Object.fromEntries(["POST","PUT","PATCH","DELETE","GET"].map(l=>[l,l]));return t(b,{children:[t(Je,{label:n(`Method
请求方法`),name:"method",value:r.method??"",options:{"":n(`Default
默认`),...i},onChange:l=>o({http:{...r,method:l}})}),t(Ie,{label:"URL",name:"url",wide:!0,value:r.url,onChange:l=>o({http:{...r,url:l}})}),t(Ie,{label:n(`Request body
请求体`),name:"body",rows:2,value:r.body,onChange:l=>o({http:{...r,body:l}})})]})}return e.handler?t(Al,{task:e,change:o}):$t(e.driver).script?t(Ie,{...a,label:n(`Script
脚本`),rows:3}):jo(e)?t(b,{children:[s&&t(Ie,{label:n(`Image
镜像`),name:"image",wide:!0,value:s.image,onChange:i=>o({container:{...s,image:i}})}),t(Ie,{...a,label:n(`Program
程序`),wide:!0}),t(Ll,{task:e,change:o})]}):t("p",{class:"wide muted",children:n(`The settings of this type of task can only be edited as HCL.
此类任务的设置只能以 HCL 编辑。`)})}function Nl({task:e,change:o}){let{retry:r}=e,s=a=>o({retry:a?{...r,attempts:Math.trunc(Number(a))}:void 0});return t(b,{children:[t(bt,{label:n(`Timeout
超时`),name:"timeout",value:e.timeout,onChange:a=>o({timeout:a})}),t(K,{label:n(`Attempts, including the first
尝试次数（含首次）`),name:"attempts",type:"number",value:r?.attempts?.toString(),onChange:s}),(r?.attempts??0)>1&&t(bt,{label:n(`Wait before the first retry
首次重试前等待`),name:"backoff",value:r?.backoff,onChange:a=>o({retry:{...r,backoff:a}})})]})}function El({spec:e,change:o,at:r}){let[s,a]=w(e.tasks?.[r]?.name??""),i=u=>u!==""&&!e.tasks?.some((p,h)=>h!==r&&p.name===u),l=u=>{a(u),i(u)&&o(Cn(e,r,u))},[m]=w(xs(e,s)),c=s===e.tasks?.[r]?.name?void 0:n(`Each task needs its own name.
任务名称不能为空或重复。`),d=m?n(`Its output is used, so it can only be renamed as HCL.
它的输出被引用，因此只能以 HCL 重命名。`):c;return t(K,{label:n(`Task name
任务名称`),name:"task",value:s,readOnly:m,hint:d,error:c,onChange:l})}function qs({spec:e,change:o,problemsOf:r}){let{tasks:s=[]}=e,a=()=>{let l=s.slice(-1).map(({name:m=""})=>m);o({tasks:[...s,{...Nn($o("task",s)),depends_on:l}]})},i={shell:n(`Shell script
Shell 脚本`),exec:n(`Program
程序`),http:n(`HTTP request
HTTP 请求`),podman:n(`Container
容器`),"xxl-job":n(`XXL-JOB handler
XXL-JOB 处理器`)};return t(R,{title:n(`Tasks
任务`),actions:t("button",{onClick:a,children:n(`Add a task
添加任务`)}),children:s.map((l,m)=>{let c=(p,h)=>o({tasks:Ye(s,m,p)},h),d=s.length>1?()=>o(Cn(e,m),!0):void 0,u=l.driver||"exec";return t(Be,{title:`${n(`Task
任务`)} ${m+1}`,problems:r(`task ${m}`),onRemove:d,children:[t(El,{spec:e,change:o,at:m}),t(Je,{label:n(`Type
类型`),name:"driver",value:u,options:u in i?i:{},onChange:p=>c(Cs(l,p,Ws()))}),jo(l)&&t(K,{label:n(`Run as user
运行用户`),name:"user",value:l.user,onChange:p=>c({user:p})}),t(_n.Provider,{value:l.exprs??[],children:[t(Rl,{task:l,change:c},u),jo(l)&&t(zs,{task:l,change:c})]}),s.length>1&&t(Ft,{label:n(`Starts after
在这些任务之后启动`),children:s.map(({name:p=""},h)=>h!==m&&t(Me,{label:p,checked:l.depends_on?.includes(p),onChange:f=>c({depends_on:Et(l.depends_on,p,f)})},h))}),(jo(l)||(l.http??l.handler))&&t(Nl,{task:l,change:c})]},m)})})}var $l=50,Fl=({tasks:e=[]})=>e.length<=$l&&e.every(({shards:o})=>o?.range?.every(Number.isSafeInteger)??!0);function Ol({spec:e,change:o,problemsOf:r,isNew:s}){let a={"":n(`Default: skip a scheduled run
默认：跳过计划的运行`),forbid:n(`Skip the new run
跳过新的运行`),queue:n(`Start the new run afterwards
等它结束后再运行`),replace:n(`Stop the earlier run
停止上次运行`),allow:n(`Run both
同时运行`)},i={rows:e.description?.includes(`
`)?1:void 0,value:e.description};return t(R,{title:n(`Job
作业`),children:t(Be,{title:n(`Job
作业`),problems:r("job"),children:[t(K,{label:n(`Name
名称`),name:"name",readOnly:!s,value:e.name,onChange:l=>o({name:l})}),t(K,{label:n(`Namespace
命名空间`),name:"namespace",readOnly:!s,value:e.namespace,onChange:l=>o({namespace:l})}),t(K,{...i,label:n(`Description
描述`),name:"description",wide:!0,onChange:l=>o({description:l})}),t(Je,{label:n(`If a run is still active
上次运行尚未结束时`),name:"overlap",value:e.overlap??"",options:a,onChange:l=>o({overlap:l})}),t(bt,{label:n(`Timeout of a whole run
整次运行的超时`),name:"run-timeout",value:e.timeout,onChange:l=>o({timeout:l})})]})})}function jl({job:e,original:o,reload:r}){let s=`form ${e}`,[a,i]=w(()=>eo("sessionStorage",s)),[l,m]=w(0);be(()=>qe("sessionStorage",s,a),[s,a]);let{spec:c,base:d}=a??o,{zone:u,unknown:p}=Is(c),h=$s(Ts(Ps(c,o.spec),u,An)),f=Ro(e),[y]=f,g=y!==void 0&&(y.version>d||!!y.deleted_at),v=!c.name||(c.tasks?.some(_s)??!0),N=h.current&&!v?h.error?.diagnostics??[]:[],M={spec:c,change:(ze,le)=>{if(le&&qt.value>0){He(n(`Correct the marked fields.
请更正标出的字段。`));return}i((wt=o)=>({...wt,spec:{...wt.spec,...ze}})),le&&m(l+1)},problemsOf:ze=>N.filter(({line:le})=>le>0&&As(h.text,le)===ze)},X=()=>{qe("sessionStorage",s,void 0),r()},pe=()=>{qe("sessionStorage",s,void 0),He(n(`Saved.
已保存。`)),re(Le(C(h.plan?.jobs[0]?.job??{namespace:"",name:""})))},ie=g?n(`The job was changed or deleted after you opened it, so this form cannot be saved.
打开表单后，此作业已被修改或删除，因此无法保存。`):"",Pe=qt.value>0?n(`Correct the marked fields.
请更正标出的字段。`):"";return t(b,{children:[t(No,{versions:f,form:!0}),g&&t(x,{tone:"bad",children:[ie," ",t("button",{class:"link",onClick:X,children:n(`Discard my changes and reload
放弃我的更改并重新加载`)})]}),t("div",{class:"columns uneven job-form",children:[t("div",{class:"stack",children:[t(Ol,{...M,isNew:d===0}),t(Js,{...M,inherited:u}),t(qs,{...M}),t(Es,{...M}),t(Ns,{...M})]},l),t(Fs,{spec:c,reviewed:h,base:d,blocked:ie||Pe||p||(v?n(`Enter a name for the job, and the work of each task.
请填写作业名称和每个任务要执行的内容。`):""),onSaved:pe,onDiscard:a&&X})]})]})}function Dl({job:e,reload:o}){let[r,s]=w({});return ne(()=>{if(!e){s({data:{base:0,spec:{namespace:ao(),schedules:[Ln()],tasks:[Nn("main")]}}});return}gn(e).then(({spec:a={},version:i})=>s({data:{spec:a,base:i}}),a=>s({error:U(a)}))},[e]),t(z,{of:r,children:a=>Fl(a.spec)?t(jl,{job:e,original:a,reload:o}):t(x,{tone:"info",children:n(`This job is too large for the form. Edit it as HCL.
此作业太大，无法使用表单。请以 HCL 编辑。`)})})}function Il(){let e=k("job"),[o,r]=w(0),s=t("a",{class:"button",href:L("/ui/apply",{job:e}),children:n(`Edit as HCL
以 HCL 编辑`)});return t(I,{title:e?n(`Edit {job}
编辑 {job}`,{job:Q(e)}):n(`New job
新建作业`),actions:s,children:gt.value?t(Dl,{job:e,reload:()=>r(o+1)},[gt.value,e,o].join()):t(we,{})})}var Jl=250;function Ot({dryRun:e}){let o=te(null),[r,s]=w(),[a,i]=w(!0);return ne(()=>{let l=o.current?.closest("form");if(!l)return;let[m,c]=[0,0],d=async()=>{let p=c,h=l.checkValidity()?await e(new FormData(l)).catch(f=>t(x,{tone:"warn",children:U(f).message})):n(`Fill in the required fields to see a preview.
填写必填项后显示预览。`);p===c&&(s(h),i(!1))},u=()=>{c++,i(!0),clearTimeout(m),m=setTimeout(()=>{d()},Jl)};return d(),l.addEventListener("input",u),()=>{clearTimeout(m),l.removeEventListener("input",u)}},[e]),t("div",{class:"preview",ref:o,"aria-live":"polite","aria-busy":a,children:[t("h3",{children:n(`Preview
预览`)}),r]})}var En=["missed","overlap","paused","blackout","calendar","shadow","superseded","restored"],Do=10;function Ml({job:e}){let o=C(e),r=Object.values(e.excluded??{}).reduce((s,a)=>s+a,0);return t("p",{children:[Q(o),": ",t(S,{at:e.first,job:o})," – ",t(S,{at:e.last,job:o})," ",r>0&&n(`Times that the schedule excludes: {n}.
被计划排除的时间：{n} 个。`,{n:r})," ",_t(e.note??"",o)]})}function $n(e){let o=s=>e.reduce((a,i)=>a+i[s],0),r=e.flatMap(s=>s.jobs);return t(b,{children:[t("p",{children:[t("strong",{children:n(`{n} run will be queued.|{n} runs will be queued.
将有 {n} 次运行加入队列。`,{n:o("queued")})})," ",o("left_out")>0&&n(`Times left out because they may have run already: {n}.
因可能已运行而略过的时间：{n} 个。`,{n:o("left_out")})]}),r.slice(0,Do).map((s,a)=>t(Ml,{job:s},a)),r.length>Do&&n(`and {n} more
另有 {n} 项`,{n:r.length-Do})]})}function Fn({queued:e,jobs:o}){if(e===0)throw new ce(o[0]?.note??n(`Nothing was queued: no time in this period needs a run.
未加入队列：此时间范围内没有需要运行的时间。`))}var Hs=({zone:e})=>t(b,{children:[t("div",{class:"columns",children:[t(cn,{name:"from",label:n(`From
从`),zone:e,required:!0}),t(cn,{name:"to",label:n(`Until
至`),zone:e,hint:n(`Not included. The default is now.
不含此时间。默认为现在。`)})]}),t(J,{name:"parallel",type:"number",min:1,placeholder:"1",label:n(`Concurrent runs
并发运行数`),hint:n(`More than 1 requires the overlap policy allow.
大于 1 时，重叠策略须为 allow。`)})]}),Us=(e,o)=>({from:mn(e,"from",o),to:mn(e,"to",o),parallel:G(e,"parallel")});function Gs(e){let o=C(e),r=q(o),s=e.spec?.params??[],a=(l,m)=>{let c=G(l,"times"),d={...Us(l,r),again:c==="again",failed:c==="failed",dry_run:m};return $("POST",H(o,"/backfill",d),{params:Fr(l,s)})},i=l=>a(l,!1).then(Fn);return{verb:n(`Backfill
回填`),icon:"play",body:t(b,{children:[t("p",{children:n(`Runs the current version once for each scheduled time in a past period, oldest first.
按当前版本，从早到晚为过去一段时间内的每个计划时间运行一次。`)}),t(Hs,{zone:r}),t(oe,{name:"times",label:n(`Times to run
要运行的时间`),options:[["",n(`Times that have had no run
尚未运行的时间`)],["failed",n(`Times whose latest run failed
最近一次运行失败的时间`)],["again",n(`All times, even if they have run
所有时间，包括已运行的`)]]}),t($r,{params:s}),t(Ot,{dryRun:async l=>$n([await a(l,!0)])})]}),targets:e.schedules.length>0?[{name:Q(o),requires:mo(o),perform:i}]:[]}}var Qs=e=>({verb:n(`Cancel queued runs
取消排队的运行`),icon:"cross",dangerous:!0,body:t("p",{children:n(`All queued times of this job are removed from the queue. Runs that have started continue.
此作业所有排队中的时间将移出队列。已启动的运行不受影响。`)}),targets:[{name:Q(e),requires:mo(e),perform:()=>$("DELETE",H(e,"/backfill"))}]});function Io(e,o,r){let s=e.namespace==="*",a=(i,l)=>{let m=rt(i,"namespace")??e.namespace,c={...e,...Us(i,r),namespace:m,reason:G(i,"reason"),dry_run:l};return $("POST",L("/v1/heal",c))};return{verb:n(`Run skipped times
补跑已跳过的计划`),icon:"play",body:t(b,{children:[t("p",{children:n(`Runs the current version once for each time that was skipped, oldest first.
按当前版本，从早到晚为每个被跳过的时间运行一次。`)}),s&&t(J,{name:"namespace",label:n(`Namespace
命名空间`),defaultValue:so("*"),hint:n(`* means all namespaces.
* 表示所有命名空间。`)}),t(Hs,{zone:r}),t(oe,{name:"reason",label:n(`Reason
原因`),options:[["",n(`Any reason except calendar, shadow and restored
除日历排除、影子模式和从备份恢复外的所有原因`)],...En.map(i=>[i,_(i)])]}),t(Ot,{dryRun:async i=>$n([await a(i,!0)])})]}),targets:[{name:o,requires:{to:"operate",namespace:s?void 0:e.namespace},perform:i=>a(i,!1).then(Fn)}]}}function Vs({namespace:e,job:o,reason:r,scheduled_at:s,until:a},i){let l=nt(j(a??s)+1);return $("POST",L("/v1/heal",{namespace:e,job:o,reason:r,from:s,to:l,dry_run:i}))}function Jo(e){let o=e.filter(s=>s.outcome==="skipped"&&(s.healed??0)<(s.count??1)),r=o.reduce((s,a)=>s+(a.count??1)-(a.healed??0),0);return{verb:n(`Run skipped times
补跑已跳过的计划`),icon:"play",body:t(b,{children:[t("p",{children:n(`Runs the current version once for each time that was skipped, oldest first.
按当前版本，从早到晚为每个被跳过的时间运行一次。`)}),o.length>Do?t("p",{children:n(`Up to {n} runs will be queued.
最多 {n} 次运行将加入队列。`,{n:r})}):t(Ot,{dryRun:async()=>$n(await Promise.all(o.map(s=>Vs(s,!0))))})]}),targets:o.map(s=>({name:`${Q(C(s))} ${Ke(j(s.scheduled_at),q(C(s)))}`,requires:mo(C(s)),perform:()=>Vs(s,!1).then(Fn)}))}}function Ks({id:e,job:o}){let{namespace:r,name:s}=Ve(e),a=`/v1/jobs/${encodeURIComponent(s)}/backfill`,i=ae(a,{namespace:r},{on:["run","audit"],every:5e3}),l=i.rows?.some(c=>c.queued)||i.data?.next_page_token,m=o&&t(b,{children:[t(F,{action:Gs(o)}),o.schedules.length>0&&t(F,{action:Io({namespace:r,job:s},Q(e),q(e))}),l&&t(F,{action:Qs(e)})]});return t(R,{title:n(`Runs for past times
为过去的时间运行`),actions:m,children:t(ke,{label:n(`Backfills
回填`),list:i,columns:[{title:n(`Due
计划时间`),width:ee,cell:c=>t(S,{at:c.time,job:e})},{title:n(`State
状态`),width:124,cell:c=>t(P,{state:c.queued?"queued":c.result??"started"})},{title:n(`Run
运行`),width:134,cell:c=>t(Y,{id:c.run_id})},{title:n(`Trigger
触发方式`),width:100,show:"minor",cell:c=>_(c.trigger)},{title:n(`Details
详情`),cell:c=>t(E,{text:c.blocked??Se(c.by),job:e})}],keyOf:c=>c.time??"",empty:n(`No runs have been requested for past times.
尚未请求为过去的时间运行。`)})})}var ea=ai(Zs(),1);var zl=/[\x00-\x08\x0a-\x1f]/g,Ys=e=>e.replace(zl,o=>String.fromCharCode(9216+o.charCodeAt(0))),Wl=e=>/^ansi-(?:bright-)?(red|green|yellow|blue|magenta|cyan)$/.exec(e??"")?.[1];function mt({text:e}){return e.includes("\x1B[")?t(b,{children:ea.default.ansiToJson(e,{use_classes:!0,remove_empty:!0}).map(({content:o,fg:r,decorations:s},a)=>t("span",{"data-colour":Wl(r),class:s.includes("bold")?"bold":void 0,children:Ys(o)},a))}):t(b,{children:Ys(e)})}var ql=e=>e.split(Mr).map((o,r)=>r%2?t(Y,{id:o},r):o),Vl=/(?<=: |：)(rota .*?)(?=\. [A-Z]|。|\.?$)/s;function ta({text:e,job:o}){return t(b,{children:e.split(Vl).map((r,s)=>s%2?t("code",{children:r},s):ql(_t(r,o)))})}function jt({why:e,job:o}){return t("div",{class:"explanation",children:e.lines.map((r,s)=>{let{label:a="",cause:i}=e.untranslated?.find(m=>m.line===s)??{},l=i?`${a}：${go(i)}`:r;return t("p",{children:[e.output_lines?.includes(s)?t(mt,{text:l}):t(ta,{text:l,job:o}),i&&!l.includes(i.text)&&t("small",{class:"muted",lang:"en",children:t(ta,{text:i.text,job:o})})]},s)})})}var Mo=(e,o)=>`${e}@${o??""}`;function Hl({fire:e}){let o=C(e),r={from:e.scheduled_at,to:nt(j(e.until)+1),version:e.version,schedule:e.schedule,n:1e3},s=T(H(o,"/times",r));return t(z,{of:s,children:({times:a,count:i})=>t(b,{children:[t(W,{label:n(`Due times
计划时间`),columns:[{title:n(`Due times
计划时间`),cell:l=>t(S,{at:l,job:o})}],rows:a,keyOf:String,empty:n(`Nothing matches.
没有匹配项。`)}),i>a.length&&t("p",{class:"muted",children:n(`and {n} more
另有 {n} 项`,{n:i-a.length})})]})})}function Ul({job:e,at:o}){let r={on:["fire","run"],job:e},s=T(H(e,"/why",{at:o,lang:ue.value}),r),i=T(H(e,"/fires",{from:o,to:nt(j(o)+1),per_page:10}),r).data?.items.find(l=>j(l.scheduled_at)===j(o));return t(b,{children:[t(se,{rows:[[n(`Job
作业`),t(ve,{id:e})],[n(`Due
计划时间`),t(S,{at:o,job:e})],[n(`Until
至`),i?.until&&t(S,{at:i.until,job:e})],[n(`Run
运行`),i?.run_id&&t(Y,{id:i.run_id})],[n(`Healed by
补跑`),i?.healed_by&&t(Y,{id:i.healed_by})]]}),t(z,{of:s,children:l=>t(jt,{why:l,job:e})}),i?.until&&t(Hl,{fire:i}),t("div",{class:"actions",children:i&&t(F,{primary:!0,action:Jo([i])})})]})}function Bo(){let[e,o]=k("open").split("@");return!e||!o||!/^\d{4}-/.test(o)||!dt(o,0)?null:t(ot,{title:n(`A due time of {job}
{job} 的一次计划`,{job:Q(e)}),wide:!0,onClose:()=>re(D({open:null})),children:t(Ul,{job:e,at:o},k("open"))})}var oa=26,Gl=4,Ql=["25","50","200"],zo=e=>`${e.due??""} ${e.run_id??""}`,Dn=(e,o,r)=>o.run_id&&o.cells?vt(o.run_id,{task:r}):D({open:Mo(e,o.due)});function Dt({started_at:e,ended_at:o,state:r}){return e&&(o??r==="running")?(j(o)||fe())-j(e):0}function Kl(e){let o=e.flatMap(r=>r.state==="succeeded"?Dt(r):[]).sort((r,s)=>r-s);return o[o.length>>1]??0}function jn(e,o){let{due:r,state:s,reason:a,cause:i,count:l}=o;return[...[Ke(j(r),q(e)),_(s||"undecided"),a&&_(a),l>1&&`×${l}`],Dt(o)>0&&he(Dt(o)),i&&Br(i,e)].filter(Boolean).join(" · ")}function na({state:e,to:o,label:r,stop:s}){let{tone:a,icon:i}=Ge(e);return t("a",{class:`cell ${a}`,href:o,title:r,"aria-label":r,tabIndex:s?0:-1,"data-state":e,children:t(de,{name:i})})}function Xl({id:e,grid:{tasks:o,columns:r}}){let s=r.toReversed(),a=te(null);be(()=>a.current?.scrollBy(a.current.scrollWidth,0),[s.length]);let{first:i,last:l}=bo(a,o.length,oa),m=Math.max(1,...s.map(Dt)),c=q(e),d=g=>g>0&&t("tr",{"aria-hidden":!0,style:{height:`${g*oa}px`}}),p=(j(s.at(-1)?.due)-j(s[0]?.due))/s.length,[h,f]=p>5*36e5?[5,10]:p>15e3?[11,16]:[11,19],y=(g,v,N)=>{let M=g.state==="skipped",X=M?dn(g.state,g.reason):g.cells?.[v],pe=`${N}: ${M?jn(e,g):`${Ke(j(g.due),c)} · ${_(X??"")}`}`;return t("td",{children:X&&t(na,{state:X,to:Dn(e,g,N),label:pe})},zo(g))};return t("div",{class:"grid",ref:a,tabIndex:0,role:"group","aria-label":n(`History
历史`),children:t("table",{children:[t("thead",{children:[t("tr",{class:"durations",children:[t("th",{scope:"row",children:m>1?he(m):n(`Duration
耗时`)}),s.map(g=>t("td",{title:jn(e,g),children:t("span",{class:Ge(g.state).tone,style:{height:`${Dt(g)/m*100}%`}})},zo(g)))]}),t("tr",{class:"dues",children:[t("th",{scope:"row",children:n(`Due
计划时间`)}),s.map((g,v)=>t("td",{children:v%Gl===0&&t("span",{children:Re(j(g.due),c).slice(h,f)})},v))]}),t("tr",{class:"outcomes",children:[t("th",{scope:"row",children:n(`Outcome
结果`)}),s.map((g,v)=>t("th",{scope:"col",children:t(na,{state:dn(g.state,g.reason),to:Dn(e,g),label:jn(e,g),stop:v===s.length-1})},zo(g)))]})]}),t("tbody",{children:[d(i),o.slice(i,l).map((g,v)=>t("tr",{children:[t("th",{scope:"row",title:g,children:g}),s.map(N=>y(N,i+v,g))]},g)),d(o.length-l)]})]})})}var ra={factor:1.5,by:1e3};function Zl(e,o){let r=s=>{let a=Dt(s);return a?t("span",{class:"spaced",children:[t(Fe,{from:s.started_at,to:s.ended_at}),o>0&&a>o*ra.factor&&a>o+ra.by&&t("small",{class:"warn-text",children:n(`{n}× usual
平时的 {n} 倍`,{n:Math.round(a/o*10)/10})})]}):t(ge,{})};return[{title:n(`Due
计划时间`),width:ee,cell:s=>t("a",{href:Dn(e,s),children:t(S,{at:s.due,job:e})})},{title:n(`Outcome
结果`),width:200,cell:s=>t("span",{class:"spaced",children:[t(po,{state:s.state,reason:s.reason}),s.count>1&&`×${O(s.count)}`]})},{title:n(`Duration
耗时`),width:170,cell:r},{title:n(`Cause
原因`),cell:s=>t(Pt,{of:s.state==="failed"||s.state==="cancelled"?{failure:s.cause}:s,job:e})}]}function sa({id:e}){let o=Math.min(Te("runs")||50,1e3),r={on:["run","fire","job"],job:e},s=T(H(e,"/grid",{runs:o}),r),a=T(H(e,"/why",{lang:ue.value}),{...r,every:5e3}).data,i=Kl(s.data?.columns??[]),l=t(b,{children:[i>0&&t("span",{class:"muted",children:n(`Usually takes {duration}
通常耗时 {duration}`,{duration:he(i)})}),t(Oe,{label:n(`Due times
计划时间`),value:String(o),options:Ql.map(m=>[m,m]),onChange:m=>re(D({runs:m}))})]});return t(b,{children:[t(R,{title:n(`Recent due times
最近的计划时间`),actions:l,children:t(z,{of:s,children:m=>m.columns.length===0?t(B,{children:n(`The job has not been due and has not run yet.
尚未到期，也未运行过。`)}):t(Xl,{id:e,grid:m})})}),!!s.data?.columns.length&&t(W,{label:n(`Due times
计划时间`),columns:Zl(e,i),rows:s.data.columns,keyOf:zo,empty:""}),a&&t(R,{title:n(`Current status
当前情况`),children:t(jt,{why:a,job:e})}),t(Bo,{})]})}var Vt={width:176,height:44},Wo={x:56,y:14},qo=16,Yl=2e4;function In(e){let o=new Map(e.map(({name:r},s)=>[r,s]));return e.map(({depends_on:r=[]})=>[...new Set(r)].flatMap(s=>o.get(s)??[]))}function Jn(e){let o=e.map(()=>0),r=e.map(i=>i.length),s=e.map(()=>[]);e.forEach((i,l)=>i.forEach(m=>s[m]?.push(l)));let a=r.flatMap((i,l)=>i===0?[l]:[]);for(let i of a)for(let l of s[i]??[])o[l]=Math.max(o[l]??0,(o[i]??0)+1),(r[l]=(r[l]??0)-1)===0&&a.push(l);return o}function ec(e){for(let r of e)r.y=r.sources.reduce((s,a)=>s+a.y,0)/(r.sources.length||1);e.sort((r,s)=>r.y-s.y);let o=[];e.forEach((r,s)=>{let a={first:s,count:1,top:r.y-r.height/2,height:r.height};for(let i;(i=o.at(-1))&&i.top+i.height>a.top;o.pop()){let l=i.count+a.count,m=(i.top*i.count+(a.top-i.height)*a.count)/l;a={first:i.first,count:l,top:m,height:i.height+a.height}}o.push(a)});for(let r of o){let s=r.top;for(let a of e.slice(r.first,r.first+r.count))a.y=s+a.height/2,s+=a.height}}function Mn(e,o=[]){let r=In(e),s=Jn(r),a=[],i=[];s.forEach((y,g)=>i[y]=Math.max(i[y]??Vt.width,o[g]??0));let l=[qo];for(let y of i)l.push((l.at(-1)??0)+y+Wo.x);let m=(y,g,v)=>{let N={x:l[y]??0,y:0,width:i[y]??0,height:g,sources:v};return(a[y]??=[]).push(N),N},c=s.map(y=>m(y,Vt.height+Wo.y,[])),d=0,u=r.flatMap((y,g)=>y.map(v=>{let[N=0,M=0]=[s[v],s[g]],X=[],pe=c.slice(v,v+1);if(d+M-N<=Yl)for(let ie=N+1;ie<M;ie++,d++)X.push(...pe=[m(ie,Wo.y,pe)]);return c[g]?.sources.push(...pe),{from:v,to:g,through:X}}));a.forEach(ec);let p=a.flat(),h=p.reduce((y,g)=>Math.min(y,g.y-g.height/2),0)-qo;for(let y of p)y.y-=h;let f=p.reduce((y,g)=>Math.max(y,g.y+g.height/2),0)+qo;return{places:c,edges:u,width:(l.at(-1)??0)-Wo.x+qo,height:f}}var ia=300,aa=100,Bn=e=>e.replace(/\d+/g,"*");function la(e){let o=In(e),r=Jn(o),s=Math.ceil((r.reduce((m,c)=>Math.max(m,c),0)+1)/aa),a=e.map(({name:m},c)=>`${r[c]??0} ${Bn(m)}`),i=new Set(a).size<=aa?a:r.map(m=>String(Math.floor(m/s))),l=new Map;return i.forEach((m,c)=>{let d=l.get(m)??{members:[],stems:new Set,before:new Set};l.set(m,d),d.members.push(c),d.stems.add(Bn(e[c]?.name??""));for(let u of o[c]??[])i[u]!==m&&d.before.add(i[u]??"")}),[...l].map(([m,{members:c,stems:d,before:u}])=>{let p=e[c[0]??0]?.name??"",h=c.length===1?p:d.size===1?Bn(p):`${p}, …`;return{name:m,label:h,members:c,depends_on:[...u]}})}var Wn=["failed","running","cancelled","upstream_failed","pending","waiting","succeeded","skipped"];function tc(e){let o=Wn.find(r=>e.some(s=>s.state===r));return o?{state:o,detail:`${O(e.filter(r=>r.state===o).length)} / ${O(e.length)}`}:{detail:n(`{n} task|{n} tasks
{n} 个任务`,{n:e.length})}}var oc=48;function nc(e){let o=document.createElement("canvas").getContext("2d");if(!o)return[];let{fontSize:r,fontFamily:s}=getComputedStyle(document.body);return o.font=`600 ${r} ${s}`,e.map(a=>Math.ceil(o.measureText(a).width)+oc)}function rc(e,o,r){let{x:s,y:a}={x:e.x+e.width,y:e.y},i=`M${s} ${a}`;for(let l of[...o,r]){let m=(s+l.x)/2;i+=`C${m} ${a} ${m} ${l.y} ${l.x} ${l.y}`,[s,a]=[l.x+l.width,l.y],i+=l===r?"m-6 -4l6 4l-6 4":`H${s}`}return i}var It=400,zn=600;function sc({layout:e,boxAt:o}){let r=te(null),s=Vr(r),[a,i]=w(0),[l,m]=w(0);be(()=>{let f=r.current;f?.scrollTo(0,(e.places[0]?.y??0)-f.clientHeight/2)},[e]);let c={x:a-It,y:l-It,width:s.width+3*It,height:s.height+3*It},d=(f,y)=>y.x+y.width>=c.x&&f.x<=c.x+c.width&&Math.max(f.y,y.y)>=c.y&&Math.min(f.y,y.y)<=c.y+c.height,[u,p]=[[],[]];for(let{from:f,to:y,through:g}of e.edges){let[v,N]=[e.places[f],e.places[y]];if(!v||!N||!d(v,N))continue;let M=d(v,v)&&d(N,N)?u:p;M.length<zn&&(M===u||M.length<zn/10||e.edges.length<zn)&&M.push(rc(v,g,N))}let h=({currentTarget:f})=>{i(f.scrollLeft-f.scrollLeft%It),m(f.scrollTop-f.scrollTop%It)};return t("div",{class:"graph",ref:r,tabIndex:0,role:"group","aria-label":n(`Graph
依赖图`),onScroll:h,children:t("div",{style:{width:`${e.width}px`,height:`${e.height}px`},children:[t("svg",{"aria-hidden":!0,width:c.width,height:c.height,viewBox:`${c.x} ${c.y} ${c.width} ${c.height}`,style:{left:`${c.x}px`,top:`${c.y}px`},children:t("path",{d:[...u,...p].join("")})}),e.places.map((f,y)=>{if(!d(f,f))return null;let{name:g,state:v,detail:N,note:M,to:X,group:pe}=o(y),{tone:ie,icon:Pe}=Ge(v??""),ze={left:`${f.x}px`,top:`${f.y-Vt.height/2}px`,width:`${f.width}px`,height:`${Vt.height}px`};return t("a",{href:X,class:`vertex ${ie} ${pe?"group":""}`,style:ze,title:M?`${g}: ${M}`:g,"data-state":v,children:[t(de,{name:Pe}),t("strong",{children:g}),t("small",{children:[v&&_(v),N].filter(Boolean).join(" · ")})]},y)})]})})}function ca({tasks:e,linkOf:o}){return t(W,{label:n(`Tasks
任务`),tall:!0,columns:[{title:n(`Task
任务`),cell:r=>t("a",{href:o(r),children:r.name})},{title:n(`State
状态`),width:160,cell:({state:r})=>r&&t(P,{state:r})},{title:n(`Depends on
依赖`),cell:({depends_on:r=[]})=>r.slice(0,20).join(", ")+(r.length>20?", …":"")}],rows:e,keyOf:({name:r})=>r,empty:""})}function Vo({tasks:e,shape:o,linkOf:r}){let s=e.length>ia,a=k("graph")==="table"?"table":s&&k("graph")!=="all"?"groups":"all",{groups:i,layout:l}=tt(()=>{let p=a==="groups"?la(e):void 0;return a==="table"?{groups:p,layout:Mn([])}:{groups:p,layout:Mn(p??e,nc(p?.map(({label:h})=>h)??e.map(({name:h})=>h)))}},[o,a]),m=p=>p.members.flatMap(h=>e[h]??[]),c=p=>{let h=i?.[p];if(h&&h.members.length>1)return{name:h.label,...tc(m(h)),to:D({group:h.name}),group:!0};let f=e[h?.members[0]??p]??{name:""};return{...f,to:r(f),group:!1}},d=i?.find(({name:p})=>p===k("group")),u=[...s?[["groups",n(`Groups
分组`)]]:[],["all",n(`All tasks
全部任务`)],["table",n(`Table
表格`)]];return t("div",{class:"graph-frame",children:[t("div",{class:"card-foot",children:[t("span",{class:"muted",children:n(`{n} task|{n} tasks
{n} 个任务`,{n:e.length})}),t(Oe,{label:n(`Graph
依赖图`),value:a,options:u,onChange:p=>re(D({graph:p,group:null}))})]}),a==="table"?t(ca,{tasks:e,linkOf:r}):t(sc,{layout:l,boxAt:c}),d&&t(ca,{tasks:m(d).sort((p,h)=>Wn.indexOf(p.state??"")-Wn.indexOf(h.state??"")),linkOf:r},d.name)]})}function ac({items:e,state:o,running:r,wait_driver:s}){let a=e?e.find(i=>i.wait)?.wait?.kind:o==="running"?s:void 0;if(!(r>0))return a==="job"||a==="run"||a==="wait"?"other_job":a}function qn(e){let{name:o,depends_on:r,state:s,reason:a,shards:i,done:l,started_at:m,ended_at:c}=e,d=ac(e),u=e.items?.find(h=>h.wait)?.waiting_cause;if(d)return{name:o,depends_on:r,state:"waiting",detail:_(d),note:u&&go(u)};if(s==="skipped")return{name:o,depends_on:r,state:s,detail:a,note:a};let p=m&&c?he(j(c)-j(m)):void 0;return{name:o,depends_on:r,state:s,detail:i>1?`${O(l)} / ${O(i)}`:p}}function ma({id:e,job:o}){let{namespace:r,name:s}=Ve(e),a=L("/v1/runs",{namespace:r,job:s,state:"running,succeeded,failed,cancelled",per_page:20}),i=T(o?a:null,{on:["run"],job:e}).data?.items??[],l=k("run")||i[0]?.id,m=T(l?xe(l,"",{brief:!0}):null,y=>({on:["run"],run:l,every:y?.state==="running"?700:void 0})),c=m.data,d=c?.tasks?.map(qn),u=new Map(d?.map(y=>[y.name,y])),p=k("run")&&c?c.version:o?.version,h=p===c?.version?d:o?.spec?.tasks.map(({name:y,depends_on:g,driver:v})=>({...u.get(y)??{name:y,detail:v},depends_on:g}));if(!h)return t(B,{children:n(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)});let f=i.length>0&&t(b,{children:[c&&c.version!==o?.version&&t("span",{class:"muted",children:n(`States are from a run of version {version}
状态来自版本 {version} 的运行`,{version:String(c.version)})}),t(Y,{id:c?.id}),t("select",{"aria-label":n(`Run
运行`),value:k("run"),onChange:y=>re(D({run:y.currentTarget.value})),children:[t("option",{value:"",children:n(`Latest run
最近一次运行`)}),i.map(y=>t("option",{value:y.id,children:[Ke(j(y.scheduled_at??y.created_at),q(e))," · ",_(y.state)]},y.id))]})]});return t(R,{title:n(`Tasks
任务`),actions:f,children:[t(ye,{of:m}),t(Vo,{tasks:h,shape:`${p??0} ${h.length}`,linkOf:y=>c&&u.has(y.name)?vt(c.id,{task:y.name}):Le(e,"source")})]})}function ic({id:e,block:o}){let r={expr:o.cron,tz:o.timezone},[s,a]=e.split("/"),i=L("/v1/cron",{...r,namespace:s,job:a,n:1,lang:ue.value}),l=T(o.cron?i:null).data?.words,m=u=>u&&t(S,{at:u,job:e}),c=o.blackout?.map(({cron:u,duration:p,from:h,to:f},y)=>t("div",{children:u?n(`{cron} for {duration}
{cron}，持续{duration}`,{cron:u,duration:Xe(p)}):[m(h)," – ",m(f)]},y)),d=o.cron&&t(b,{children:[l," ",t("a",{class:"mono",href:L("/ui/cron",r),children:o.cron})]});return t(se,{rows:[[n(`Cron
Cron`),d],[n(`Every
间隔`),Xe(o.every)],[n(`First time
首次时间`),o.from],[n(`Only on
仅限日期`),o.only_on&&[o.only_on,o.otherwise&&`otherwise = ${o.otherwise}`].filter(Boolean).join(", ")],[n(`Specific times
单次时间`),o.at?.length],[n(`Time zone
时区`),o.timezone??"UTC"],[n(`Jitter
随机延迟`),Xe(o.jitter)],[n(`Overlap
重叠策略`),o.overlap&&_(o.overlap)],[n(`Start deadline
启动期限`),Xe(o.start_deadline)],[n(`From
从`),m(o.not_before)],[n(`Until
至`),m(o.not_after)],[n(`Blackouts
禁止时段`),c]]})}function lc({id:e,shift:o}){let{kind:r,from:s,to:a,affected:i,times:l,timezone:m}=o,c={from:s,to:a,zone:an(m),date:ft(Re(Date.parse(o.at),m).slice(0,10),{month:"long",day:"numeric"})},d=r==="gap"?l.length>0?n(`The clock change skips a scheduled time. The job runs right after the change:
作业的计划时间落在被跳过的时段内，将在其后立即运行：`):n(`The clock change skips a scheduled time, and the job does not run for it.
作业的计划时间落在被跳过的时段内，不会运行。`):n(`A scheduled time occurs twice. The job runs at:
作业的计划时间会出现两次，实际运行于：`);return t("li",{"data-shift":r,children:[t(P,{state:i?"late":"none",children:_(r)}),t("div",{children:[r==="gap"?n(`On {date} the clocks of {zone} go forward from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨快到 {to}。`,c):n(`On {date} the clocks of {zone} go back from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨回到 {to}。`,c)," ",i?d:n(`No scheduled time is affected.
不影响此作业。`)," ",t("span",{class:"spaced",children:l.map(u=>t(S,{at:u,job:e},u))})]})]})}function pa(e){let o=a=>e.reduce((i,l)=>i+(l[a]??0),0),[r,s]=[o("excluded"),o("blackout")-o("excluded")];return[n(`due {n} time|due {n} times
计划 {n} 次`,{n:o("count")}),s>0?n(`{n} in a blackout
{n} 次在禁止时段内`,{n:s}):"",r>0?n(`{n} excluded by the calendar
{n} 次被日历排除`,{n:r}):""].filter(Boolean)}var ua=e=>[ft(e.date,{dateStyle:"full"}),...pa([e])].join(" · "),da={ArrowLeft:-1,ArrowRight:1,ArrowUp:-7,ArrowDown:7};function cc({calendar:{days:e,changes:o},chosen:r,today:s}){let a=Math.max(...e.map(d=>d.count)),i=Array.from({length:12},(d,u)=>e.filter(({date:p})=>Number(p.slice(5,7))===u+1)),l=Array.from({length:7},(d,u)=>ft(`2024-01-0${u+1}`,{weekday:"narrow"})),m=d=>{let u=r&&d.key in da?e[e.indexOf(r)+(da[d.key]??0)]:void 0;u&&(d.preventDefault(),Ae({day:u.date}),d.currentTarget.querySelector(`[value="${u.date}"]`)?.focus())},c=(d,u)=>{let p=o.find(({date:y})=>y===d.date),h=[d.count-d.blackout>a/2?"due most":d.count>d.blackout&&"due",d.blackout>0&&"hatched",p&&"shift"],f=ua(d)+(p?` · ${_(p.kind)}`:"");return t("button",{value:d.date,class:h.filter(Boolean).join(" "),style:u===0?{gridColumnStart:new Date(d.date).getUTCDay()||7}:void 0,title:f,"aria-label":f,"aria-pressed":d===r,"aria-current":d.date===s?"date":void 0,tabIndex:d===r?0:-1,onClick:()=>Ae({day:d.date}),children:u+1},d.date)};return t("div",{class:"year",onKeyDown:m,children:i.map((d,u)=>t("div",{class:"month",children:[t("h3",{children:d[0]&&ft(d[0].date,{month:"long"})}),l.map((p,h)=>t("small",{"aria-hidden":!0,children:p},h)),d.map(c)]},u))})}function mc({id:e,day:o}){let r=o.times??[];return t("div",{class:"day","aria-live":"polite",children:[t("strong",{children:ua(o)}),t("span",{class:"spaced",children:[r.map(({time:s,blackout:a,excluded:i})=>t("span",{class:a?"tag hatched":"tag",children:[t(S,{at:s,job:e})," ",a&&_(i?"calendar":"blackout")]},s)),o.count>r.length&&n(`and {n} more
另有 {n} 项`,{n:o.count-r.length})]})]})}function dc({id:e}){let o=Re(no.value,q(e)).slice(0,10),r=Te("year")||Number(o.slice(0,4)),s=Pr.value==="job"?null:q(),a=T(H(e,"/calendar",{year:r,tz:s}),{on:["job"],job:e,every:36e5}),i=(d,u)=>t("a",{class:"button icon-button",href:D({year:r+d,day:null}),"aria-label":u,title:u,children:t(de,{name:d<0?"left":"right"})}),l=a.data?.days??[],m=l.find(({date:d})=>d===k("day"))??l.find(({date:d})=>d===o)??l[0],c=t(b,{children:[t("span",{class:"muted",children:[pa(l).join(" · ")," · ",n(`dates in {zone}
按 {zone} 日期`,{zone:an(a.data?.timezone??"")})]}),i(-1,n(`Previous year
上一年`)),i(1,n(`Next year
下一年`))]});return t(R,{title:r,actions:c,children:t(z,{of:a,children:d=>t(b,{children:[m&&t(mc,{id:e,day:m}),t(cc,{calendar:d,chosen:m,today:o}),t("ul",{class:"legend card-foot","aria-label":n(`Legend
图例`),children:[t("li",{children:[t("span",{class:"swatch day-due"})," ",_("due")]}),t("li",{children:[t("span",{class:"swatch hatched"})," ",l.some(u=>u.excluded)?n(`excluded by the calendar, or in a blackout
被日历排除，或在禁止时段内`):_("blackout")]}),t("li",{children:[t("span",{class:"swatch shift"})," ",n(`clock change
时钟调整`)]}),t("li",{children:n(`Past days are calculated from the current version. The ledger shows the actual outcomes.
过去的日期按当前版本推算，实际结果请见台账。`)})]}),t("ul",{class:"list shifts",children:d.changes.map(u=>t(lc,{id:e,shift:u},`${u.at} ${u.timezone}`))}),d.notes?.map(u=>t(x,{tone:"info",children:u},u))]})})})}function fa({id:e,job:o}){let r=o?.spec?.schedules??[];return o?r.length===0?t(B,{children:n(`The job has no schedule. It is started manually, by a trigger, or after another job.
没有计划：由手动、触发器或上游作业启动。`)}):t(b,{children:[r.map((s,a)=>t("div",{class:"card padded",children:t(ic,{id:e,block:s})},a)),t(dc,{id:e})]}):t(B,{children:n(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)})}function ha({id:e}){let o=k("form")==="json"?"json":"hcl",r=T(H(e,"/source",{version:Te("version")||null,form:o}),{on:["job"],job:e}),s=r.data,a=[["hcl",n(`Original source
应用时的原文`)],["json",n(`Effective settings
实际生效`)]];return t(R,{title:s?[n(`Version {version}
版本 {version}`,{version:String(s.version)}),s.file].filter(Boolean).join(" · "):n(`Source
源码`),actions:t(Oe,{label:n(`Source
源码`),value:o,options:a,onChange:i=>re(D({form:i}))}),class:"source",children:t(z,{of:r,children:({text:i,verified:l})=>t(b,{children:[!l&&t(x,{tone:"info",children:n(`This source uses variables, so it cannot be compared with the job's effective settings.
此配置块使用了变量，无法与实际生效的内容核对。`)}),t(To,{label:n(`Source
源码`),text:i})]})})})}function ga(e){let o=[],[r,s]=[0,0],a=-1;for(let i of e.split(`
`)){let l=/^@@ -(\d+)(?:,\d+)? \+(\d+)/.exec(i),m=i.slice(1).replace(/\r$/,"");if(l)a>=0&&o.push({changed:!1}),[r,s,a]=[Number(l[1]),Number(l[2]),o.length];else{if(a<0)continue;i.startsWith("-")?o.push({left:{line:r++,text:m},changed:!0}):i.startsWith("+")?(o[a++]??={changed:!0}).right={line:s++,text:m}:i.startsWith(" ")&&(a=o.push({left:{line:r++,text:m},right:{line:s++,text:m},changed:!1}))}}return o}var Vn=2e3;function ba({side:e,change:o}){return t(b,{children:[t("td",{class:"number",children:e?.line}),t("td",{class:e?o:"absent",children:e?.text})]})}function pc({diff:e}){let o=ga(e.unified);if(o.length+e.changes.length===0)return t(B,{children:n(`These versions are identical.
两个版本相同。`)});let r=({version:s})=>t(b,{children:[t("td",{class:"number"}),t("th",{scope:"col",children:n(`Version {version}
版本 {version}`,{version:String(s)})})]});return t(b,{children:[t("table",{class:"diff","aria-label":n(`Source
源码`),children:[t("thead",{children:t("tr",{children:[r(e.from),r(e.to)]})}),t("tbody",{children:o.slice(0,Vn).map(({left:s,right:a,changed:i},l)=>t("tr",{children:[t(ba,{side:s,change:i?"removed":""}),t(ba,{side:a,change:i?"added":""})]},l))})]}),o.length>Vn&&t(B,{children:n(`and {n} more
另有 {n} 项`,{n:o.length-Vn})}),!e.verified&&t(x,{tone:"info",children:n(`The source of a version uses variables, so it cannot be compared with the job's effective settings. The attributes below are the effective settings.
配置块使用了变量，无法与实际生效的内容核对。下列属性为实际生效的内容。`)}),t(co,{changes:e.changes})]})}function uc({id:e,version:o,current:r}){let s=H(e,"/diff",{from:r,to:o}),a=T(s);return a.data&&a.of===s?t(F,{action:jr(e,o,a.data.changes)}):null}function fc({id:e,versions:o,deleted:r}){let[s=0]=o,a=Te("to")||s,i=Te("from")||(o.find(d=>d<a)??a),l=T(H(e,"/diff",{from:i,to:a})),m=(d,u,p)=>t("select",{name:d,"aria-label":u,value:p,onChange:h=>re(D({from:i,to:a,[d]:h.currentTarget.value})),children:o.map(h=>t("option",{value:h,children:n(`Version {version}
版本 {version}`,{version:String(h)})},h))}),c=t(b,{children:[m("from",n(`From
从`),i),"→",m("to",n(`To
到`),a),[...new Set([i,a])].filter(d=>r||d!==s).map(d=>t(uc,{id:e,version:d,current:s},d))]});return t(R,{title:n(`Changes
变更`),actions:c,children:o.length===1?t(B,{children:n(`This job has only one version.
目前只有一个版本。`)}):t(z,{of:l,children:d=>t(pc,{diff:d})})})}function hc({summary:e,rollback_of:o}){return[o&&n(`rollback to version {version}
回滚到版本 {version}`,{version:String(o)}),e].filter(Boolean).join(": ")}var gc=e=>[{title:n(`Version
版本`),width:160,cell:({version:o,deleted_at:r,deleted_by:s})=>t("span",{class:"spaced",children:[t("a",{href:D({to:o,from:null}),children:n(`Version {version}
版本 {version}`,{version:String(o)})}),r&&t("span",{title:Se(s),children:t(P,{state:"deleted"})})]})},{title:n(`Applied
应用时间`),width:ee,cell:o=>t(S,{at:o.created_at,job:e})},{title:n(`By
操作者`),cell:({by:o})=>o&&t(wn,{of:o})},{title:n(`What changed
变更内容`),cell:o=>t(E,{text:hc(o),job:e})},{title:n(`File
文件`),show:"minor",width:170,cell:({version:o,file:r})=>t("a",{href:Le(e,"source",{version:o}),title:r,children:r??n(`Source
源码`)})},{title:n(`Commit
提交`),show:"minor",width:160,cell:({commit:o})=>o&&t(E,{text:yn(o)})}];function ya({id:e,job:o}){let r=T(H(e,"/versions"),{on:["job"],job:e});return t(z,{of:r,children:({items:s})=>t(b,{children:[t(W,{label:n(`Versions
版本`),columns:gc(e),rows:s,keyOf:({version:a})=>String(a),isCurrent:({version:a})=>a===(Te("to")||s[0]?.version),empty:""}),t(fc,{id:e,versions:s.map(({version:a})=>a),deleted:!o})]})})}V(["Backfills","回填"],["Graph","依赖图"],["History","历史"],["Schedule","计划"],["Source","源码"],["Versions","版本"]);var wa=[{name:"history",title:"History",View:sa},{name:"graph",title:"Graph",View:ma},{name:"schedule",title:"Schedule",View:fa},{name:"backfills",title:"Backfills",View:Ks},{name:"versions",title:"Versions",View:ya},{name:"source",title:"Source",View:ha}];function bc({id:e,job:o}){let r=i=>i&&t("span",{class:"spaced",children:i.map(l=>t(ho,{id:`${o.namespace}/${l}`},l))}),s=!o.paused&&!o.shadow&&o.next&&t(b,{children:[t(S,{at:o.next,job:e})," · ",t(St,{at:o.next,job:e})]}),a=o.paused&&t(b,{children:[t(S,{at:o.paused_at,job:e})," ",Se(o.pause?.by)]});return t(se,{rows:[[n(`Schedule
计划`),(o.schedules.length>0||!(o.after??o.triggers))&&t(qr,{job:o})],[n(`Triggers
触发器`),o.triggers?.map(Wr).join(" · ")],[n(`Next
下次触发`),s],[n(`Delayed run
延迟运行`),o.next_delayed&&t("a",{href:vt(o.next_delayed.id),children:t(S,{at:o.next_delayed.not_before,job:e})})],[n(`Paused
暂停于`),a],[n(`Paused until
暂停至`),o.resumes_at&&t(S,{at:o.resumes_at,job:e})],[n(`Pause reason
暂停原因`),o.pause?.reason],[n(`Shadow mode
影子模式`),o.shadow&&n(`Scheduled times are recorded, but no run starts.
只记录计划时间，不启动运行。`)],[n(`Last success
上次成功`),t(S,{at:o.stats?.last_success_at,job:e})],[n(`Version
版本`),o.version],[wc(o.after_when),r(o.after)],[n(`Followed by
下游作业`),r(o.followed_by)],[n(`Labels
标签`),o.labels&&t(Tt,{of:o.labels,to:i=>L("/ui/jobs",{label:i})})]]})}function yc({id:e,tab:o}){let r=T(H(e),{on:["job","run","fire"],job:e}),s=T(r.error?.status===404?H(e,"/versions"):null).data,a=wa.find(({name:p})=>p===o);if(!a)return t(Lr,{});let i=r.data,l=i?[i]:[],{namespace:m,name:c}=Ve(e),d=i&&t(b,{children:[t(F,{primary:!0,action:Or(l),shortcut:"r"}),t(F,{action:i.paused?Nr(l):Rr(l)}),t(F,{action:Er(l)}),t("a",{class:"button",href:L("/ui/edit",{job:e}),children:[t(de,{name:"edit"}),n(`Edit
编辑`)]}),t(F,{action:Dr(l)})]}),u=i?t(Ur,{job:i}):s&&t(P,{state:"deleted"});return t(I,{title:`${Q(e)} · ${n(a.title)}`,heading:t(at,{id:e}),aside:u,actions:d,zone:q(e),children:[!s&&t(ye,{of:r}),s&&t(x,{tone:"warn",children:[n(`This job has been deleted. Only its history is kept.
此作业已删除，仅保留其历史记录。`)," ",t("a",{href:Le(e,"versions"),children:n(`Restore a version
恢复某个版本`)})]}),i?.description&&t("p",{class:"description",children:i.description}),i&&t(bc,{id:e,job:i}),i&&t(Ms,{job:i}),i??s?t(b,{children:[t("nav",{class:"tabs","aria-label":n(`Views of the job
作业视图`),children:[wa.map(p=>t("a",{href:Le(e,p.name),"aria-current":p===a?"page":void 0,children:n(p.title)},p.name)),t("a",{class:"away",href:L("/ui/timeline",{ns:m,job:c}),children:n(`Timeline
时间线`)}),t("a",{href:hr(e),children:n(`Ledger
台账`)})]}),t(a.View,{id:e,job:i})]}):!r.error&&t(we,{})]})}function wc(e){return e==="any"?n(`Runs after any of
上游作业（任一）`):e==="same_day"?n(`Runs for each day after
上游作业（同一天）`):n(`Runs after
上游作业`)}function va({name:e,label:o}){let r=q(),s=dt(k(e),fe()),a=({currentTarget:{value:l}})=>{let m=dt(`${l}Z`,0);m&&Ae({...Ir,[e]:nt(_r(m,r))})},i=s?Re(s,r).slice(0,16):"";return t("input",{type:"datetime-local",name:e,"aria-label":o,defaultValue:i,onChange:a},`${r} ${gr.value}`)}var ka=["-1h","-12h","-24h","-7d","-30d"];function Ho(){let e=k("from"),o=k("to")!==""||e!==""&&!ka.includes(e),r=s=>{let a=dt(e,fe())||dt("-24h",fe()),i=l=>nt(Math.ceil(l/6e4)*6e4);re(ut(s==="custom"?{from:i(a),to:i(fe())}:{from:s,to:null}))};return t(b,{children:[t("select",{name:"period","aria-label":n(`Period
时间范围`),value:o?"custom":e,onChange:s=>r(s.currentTarget.value),children:[t("option",{value:"",children:n(`Any time
不限时间`)}),ka.map(s=>t("option",{value:s,children:n(`Last {duration}
最近{duration}`,{duration:he(xt(s))})},s)),t("option",{value:"custom",children:n(`Custom range
自定义…`)})]}),o&&t("span",{class:"range",children:[t(va,{name:"from",label:n(`From
从`)}),"–",t(va,{name:"to",label:n(`To
到`)})]})]})}function vc(e){let o=typeof e=="string"&&/^(\s*[=+\-@＝＋－＠]|[\t\r\n])/.test(e)?`'${e}`:String(e??"");return/[",;\t\r\n]/.test(o)?`"${o.replaceAll('"','""')}"`:o}function xa(e){return`\uFEFF${e.map(o=>`${o.map(vc).join()}\r
`).join("")}`}var kc=1e5,Ta=["scheduled_at","until","count","namespace","job","version","outcome","reason","result","started_at","ended_at","run_id"],xc=e=>[...Ta.map(o=>({count:1,...e})[o]),(e.failure??e.cause)?.text];async function Tc(e){let o=[],r;do{let a=await wr(L("/v1/fires",{...e,per_page:1e4,page_token:r}));o.push(...a.items.map(xc)),r=a.next_page_token}while(r&&o.length<kc);let s=document.createElement("a");s.href=URL.createObjectURL(new Blob([xa([[...Ta,"cause"],...o])],{type:"text/csv"})),s.download=r?`ledger-newest-${o.length}.csv`:"ledger.csv",s.click(),URL.revokeObjectURL(s.href),r&&He(n(`The file contains the newest {n} rows. Choose a shorter period to export the others.
文件包含最新的 {n} 行。其余请缩短时间范围后导出。`,{n:o.length}))}function Ca({filter:e}){let[o,r]=w(!1);return t("button",{onClick:()=>{o||(r(!0),Tc(e).catch(a=>He(U(a).message)).finally(()=>r(!1)))},"aria-disabled":o,children:[t(de,{name:"download"}),o?n(`Loading…
加载中…`):"CSV"]})}var Uo=e=>Mo(C(e),e.scheduled_at);function Cc({outcome:e,result:o,scheduled_at:r,started_at:s}){return!e&&j(r)>fe()?"committed":o??(e==="ran"&&s?"running":e)}function Sc({fire:e}){return t("span",{class:"spaced",children:[t(po,{state:Cc(e),reason:e.reason}),e.count!==void 0&&e.count>1&&t("a",{href:D({open:Uo(e)}),children:["×",O(e.count)]}),!!e.healed&&t(P,{state:"healed"})]})}var _c=()=>[{title:n(`Due
计划时间`),width:ee,cell:e=>t("a",{href:D({open:Uo(e)}),children:t(S,{at:e.scheduled_at,job:C(e)})})},{title:n(`Job
作业`),share:20,cell:e=>t(ve,{id:C(e)})},{title:n(`Outcome
结果`),width:250,cell:e=>t(Sc,{fire:e})},{title:n(`Cause
原因`),cell:e=>t(Pt,{of:e,job:C(e)})},{title:n(`Duration
耗时`),width:90,show:"wide",cell:e=>t(Fe,{from:e.started_at,to:e.ended_at})},{title:n(`Run
运行`),width:134,show:"minor",cell:e=>t(Y,{id:e.run_id??e.healed_by})}],Pc=["succeeded","failed","skipped","cancelled","ran","undecided"],Lc=[...En,"lost"];function Ac(){let{job:e,q:o,label:r}=st();return[k("ns").trim(),e,o&&`*${o}*`,...r].filter(Boolean).join(" ")||n(`All jobs
所有作业`)}function Rc(){let e={...st(),...Object.fromEntries(["outcome","reason","from","to"].map(a=>[a,k(a)]))},o=ae("/v1/fires",e,{on:["fire","run"]}),r=ht(o,Uo),s=t(b,{children:[t(pt,{selection:r,actions:[Jo(r.rows)]}),r.rows.length===0&&t(F,{action:Io(st(),Ac(),q())}),t(Ca,{filter:e})]});return t(I,{title:n(`Ledger
台账`),fill:!0,actions:s,children:[t(Ce,{children:[t(fo,{}),t($e,{name:"outcome",label:n(`Outcome
结果`),all:n(`Any outcome
所有结果`),words:Pc}),t($e,{name:"reason",label:n(`Reason
原因`),all:n(`Any reason
所有原因`),words:Lc}),t(Ho,{})]}),t(At,{list:o,label:n(`Ledger
台账`),columns:_c(),keyOf:Uo,selection:r,empty:n(`No due time matches the filter.
没有符合条件的记录。`)}),t(Bo,{})]})}var Hn=["draining","maintenance","standby"],Sa=(e,o)=>e.map(({name:r})=>({name:r,requires:{to:"administer"},perform:async s=>$("PUT",Bt(r,"/status"),o(s))})),Ht=(e,o=1/0)=>({verb:n(`Drain
排空`),icon:"pause",dangerous:!0,body:t(b,{children:[t("p",{children:n(`The node gets no new tasks. Tasks that have not started move to other nodes.
节点不再接收新任务，尚未启动的任务将转移到其他节点。`)}),e.filter(r=>r.status==="ready"&&!r.no_jobs).length>=o&&t(x,{tone:"warn",children:n(`No node would be left to run tasks, so no job could start.
将没有节点可接收任务，任何作业都无法启动。`)}),t(J,{name:"deadline",label:n(`Deadline
截止期限`),placeholder:"30m",hint:n(`Tasks that are still running after this time are stopped and restarted on other nodes. Leave empty to let them finish.
届时仍在运行的任务将被终止并在其他节点启动。留空则等待其结束。`)}),t(Ee,{name:"force",label:n(`Stop running tasks immediately
立即终止运行中的任务`)}),t(oe,{name:"status",label:n(`Node status
显示状态`),options:Hn.map(r=>[r,_(r)])})]}),targets:Sa(e.filter(r=>r.status!=="left"),r=>({status:Hn.find(s=>s===G(r,"status")),deadline:ko(r,"deadline","30m"),force:r.has("force")}))}),Ut=e=>({verb:n(`Return to service
重新启用`),icon:"play",body:t("p",{children:n(`The node gets new tasks again.
节点将重新接收任务。`)}),targets:Sa(e.filter(o=>[...Hn,"faulty"].includes(o.set_status)),()=>({status:"ready"}))});V(["manual","手动"]);function Un({run:e}){return e.delayed_until?t(P,{state:"delayed"}):t(P,{state:e.state==="pending"&&j(e.scheduled_at)>fe()?"committed":e.state})}var Gn=()=>[{title:n(`Run
运行`),width:134,cell:e=>t(Y,{id:e.id})},{title:n(`Job
作业`),share:20,cell:e=>t(ve,{id:C(e)})},{title:n(`State
状态`),width:124,cell:e=>t(Un,{run:e})},{title:n(`Due
计划时间`),width:ee,cell:e=>t(S,{at:e.for??e.scheduled_at??(e.trigger==="delayed"?e.not_before:e.created_at),job:C(e)})},{title:n(`Duration
耗时`),width:90,show:"minor",cell:e=>t(Fe,{from:e.started_at,to:e.ended_at})},{title:n(`Trigger
触发方式`),width:100,show:"wide",cell:e=>_(e.trigger)},{title:n(`Nodes
节点`),width:140,show:"wide",cell:e=>t(it,{names:e.nodes})},{title:n(`Cause
原因`),show:"minor",cell:e=>t(Pt,{of:e,job:C(e)})}];function Nc(){let e={...st(),...Object.fromEntries(["state","trigger","node","from","to"].map(s=>[s,k(s)]))},o=ae("/v1/runs",e,{on:["run"]}),r=ht(o,s=>s.id);return t(I,{title:n(`Runs
运行`),fill:!0,actions:t(pt,{selection:r,actions:[wo(r.rows),vo(r.rows)]}),children:[t(Ce,{children:[t(fo,{}),t(uo,{name:"node",label:n(`Node
节点`)}),t($e,{name:"state",label:n(`State
状态`),all:n(`Any state
所有状态`),words:["pending","running","succeeded","failed","cancelled"]}),t($e,{name:"trigger",label:n(`Trigger
触发方式`),all:n(`Any trigger
所有触发方式`),words:["schedule","manual","after","notify","boot","path","call","job","delayed","heal","backfill"]}),t(Ho,{})]}),t(At,{list:o,label:n(`Runs
运行`),columns:Gn(),keyOf:s=>s.id,selection:r,empty:n(`No run matches the filter.
没有符合条件的运行。`)})]})}var Ec=e=>[2,10,50].filter(o=>e>=o).length;function _a(){let e=T("/v1/nodes/rtt",{on:["node"],every:1e4});return t(R,{title:n(`Round trips, in milliseconds
往返时延（毫秒）`),children:t(z,{of:e,children:({nodes:o,rtt_ms:r,regions:s})=>t("div",{class:"round-trips",tabIndex:0,role:"group","aria-label":n(`Round trips, in milliseconds
往返时延（毫秒）`),children:[t("table",{children:[t("thead",{children:t("tr",{children:[t("td",{}),o.map(a=>t("th",{scope:"col",children:a},a))]})}),t("tbody",{children:o.map((a,i)=>t("tr",{children:[t("th",{scope:"row",children:a}),r[i]?.map((l,m)=>t("td",{class:"ticking","data-shade":l===null||i===m?void 0:Ec(l),children:i===m?"":l?.toFixed(l<10?1:0)??"?"},m))]},a))})]}),t("p",{class:"spaced",children:s.map(({regions:a,rtt_ms:i})=>t("span",{class:"tag ticking",children:[a.join(" ↔ ")," ",i.toFixed(1)]},a.join()))})]})})})}var Pa=["region","label","version"],Aa=e=>({region:n(`Region
区域`),label:n(`Label
标签`),version:n(`Version
版本`)})[e];function $c({by:e,name:o}){return o?e==="version"?t("span",{title:o,children:o}):t("a",{class:"name",href:ut({region:null,label:null,[e]:o}),title:o,children:o}):t(ge,{})}function La({by:e,name:o,states:r,n:s}){if(s===0)return t(b,{children:"0"});let a=t(P,{state:r.at(-1)??"",children:O(s)});return e==="version"||!o?a:t("a",{href:ut({q:null,region:null,label:null,[e]:o,state:r.join()}),children:a})}var Fc=e=>[{title:Aa(e),cell:({name:o})=>t($c,{by:e,name:o})},{title:n(`Ready
就绪`),width:130,cell:({ready:o,nodes:r})=>`${O(o)} / ${O(r)}`},{title:n(`Unreachable
失联`),width:120,cell:({name:o,unreachable:r})=>t(La,{by:e,name:o,states:["suspect","down"],n:r})},{title:n(`Faulty
故障`),width:100,show:"minor",cell:({name:o,faulty:r})=>t(La,{by:e,name:o,states:["faulty"],n:r})},{title:n(`Out of service
已停用`),width:110,show:"minor",cell:o=>O(o.out_of_use)},{title:n(`Running
运行中`),width:90,show:"minor",cell:({running:o})=>O(o)},{title:n(`Load
负载`),width:240,cell:({load:o,capacity:r})=>t(_e,{used:o,limit:r})}];function Ra({summary:e}){let o=Pa.find(i=>i===k("by"))??"region",r=n(`Workers: {ready} of {n} ready
工作节点：共 {n} 个，{ready} 个就绪`,{ready:e.workers.ready,n:e.workers.nodes}),s=Pa.map(i=>[i,Aa(i)]),a=e[`${o}s`];return t(R,{title:r,class:"worker-totals",actions:t(Oe,{label:n(`Group by
分组方式`),value:o,options:s,onChange:i=>Ae({by:i})}),children:[t(W,{label:r,columns:Fc(o),rows:a,keyOf:({name:i})=>i,empty:n(`None yet.
暂无。`)}),e.truncated&&a.length>=100&&t(x,{tone:"info",children:n(`Only the 100 largest groups are shown.
仅显示最大的 100 个分组。`)})]})}V(["leader","主节点"],["worker","工作节点"]);var Qo={on:["node","leader"],every:1e3},Ko=(e={})=>T(L("/v1/nodes/summary",e),{on:["node"],every:3e3}),Xo=e=>e&&e.servers.ready_for_jobs+e.workers.ready_for_jobs,Go=e=>e.worker?n(`worker
工作节点`):e.leader?n(`leader
主节点`):e.voter?n(`voter
投票者`):n(`non-voter
无投票权`),Qn=({region:e,zone:o})=>[e,o].filter(Boolean).join(" / ");function Kn({node:e}){if(!e.lease_until)return t(ge,{});let o=j(e.lease_until)-fe();return o>0?t("span",{class:"ticking",children:he(o)}):t(P,{state:"down",children:n(`expired
已过期`)})}function Xn({node:e}){let o=xt(e.clock_offset??"");return Number.isNaN(o)?t(ge,{}):t("span",{class:"ticking",children:(o<=-.5?"−":"+")+he(o)})}var Zn=({node:e})=>e.no_jobs?t(b,{children:n(`no jobs
不运行作业`)}):t(_e,{used:e.load,limit:e.capacity});function Na({total:e=0,available:o=0}){return e?t(_e,{used:e-o,limit:e,text:`${Math.round((1-o/e)*100)}%`}):t(ge,{})}function Yn({node:{name:e,fault:o,set_status:r,measured:s}}){return!o||r!=="faulty"&&!s?.probe?.error?null:t(x,{tone:"bad",children:n(`Tasks fail to start on node {node}: {why}
节点 {node} 无法启动任务：{why}`,{node:e,why:o.reason})})}var Ea=()=>[{title:n(`Node
节点`),cell:({name:e})=>t("a",{class:"name",href:fr(e),title:e,children:e})},{title:n(`Status
状态`),width:130,cell:e=>t(P,{state:e.status})},{title:n(`Role
角色`),width:84,cell:e=>e.leader?t("strong",{children:Go(e)}):Go(e)},{title:n(`Load
负载`),width:180,cell:e=>t(Zn,{node:e})},{title:n(`Running
运行中`),width:80,show:"minor",cell:e=>O(e.running)},{title:n(`Memory
内存`),width:150,show:"wide",cell:({measured:e})=>t(Na,{total:e?.memory_total,available:e?.memory_available})},{title:n(`Disk
磁盘`),width:150,show:"wide",cell:({measured:e})=>t(Na,{total:e?.disk_total,available:e?.disk_available})},{title:n(`Lease
租约`),width:116,show:"minor",cell:e=>t(Kn,{node:e})},{title:n(`Clock
时钟偏差`),width:90,show:"wide",cell:e=>t(Xn,{node:e})},{title:n(`Region
区域`),show:"minor",cell:e=>Qn(e)||t(ge,{})},{title:n(`Version
版本`),show:"minor",cell:({version:e})=>t("span",{title:e,children:e})}],Oc=100,jc=["ready","suspect,down","faulty","draining","maintenance","standby","left"];function Dc({summary:e}){let{q:o,label:r}=st(),s={q:o,label:r,region:k("region").trim(),state:k("state")},a=Ko(s).data?.workers,i=L("/v1/nodes",{role:"worker",...s,page_token:k("page"),per_page:Oc}),l=T(i,Qo),m=ht(l,({name:u})=>u),c=l.data?.next_page_token,d=l.data?.items.length??0;return t(R,{title:n(`Workers
工作节点`),class:"workers",actions:t(pt,{selection:m,actions:[Ht(m.rows,Xo(e)),Ut(m.rows)]}),children:[t(Ce,{children:[t(Qe,{name:"q",label:n(`Filter by name
按名称筛选`),main:!0}),t(Qe,{name:"region",label:n(`Region
区域`)}),t(Qe,{name:"label",label:n(`Label: key=value
标签：键=值`)}),t($e,{name:"state",label:n(`Status
状态`),all:n(`Any state
所有状态`),words:jc})]}),t(ye,{of:l}),t(W,{label:n(`Workers
工作节点`),columns:Ea().filter(({title:u})=>u!==n(`Role
角色`)),rows:l.data?.items??(l.error&&[]),outdated:l.of!==i,keyOf:({name:u})=>u,selection:m,empty:n(`No worker matches.
没有符合条件的工作节点。`)},i),t("div",{class:"pager",children:[d>0&&a&&t("span",{children:n(`Showing {shown} of {n} worker|Showing {shown} of {n} workers
显示 {shown} 个，共 {n} 个工作节点`,{shown:d,n:a.nodes+a.left})}),c&&t("a",{href:D({page:c}),children:n(`Next page
下一页`)}),k("page")&&t("a",{href:D({page:null}),children:n(`First page
第一页`)})]})]})}function Ic(){let e=T("/v1/nodes?role=server&per_page=1000",Qo),o=Ko().data,r=ht(e,({name:s})=>s);return t(I,{title:n(`Nodes
节点`),actions:t(pt,{selection:r,actions:[Ht(r.rows,Xo(o)),Ut(r.rows)]}),children:[t(ye,{of:e}),e.data?.items.map(s=>t(Yn,{node:s},s.id)),t(W,{label:n(`Nodes
节点`),columns:Ea(),rows:e.data?.items??(e.error&&[]),keyOf:({name:s})=>s,selection:r,empty:""}),o&&o.workers.nodes+o.workers.left>0&&t(b,{children:[t(Ra,{summary:o}),t(Dc,{summary:o})]}),t(_a,{})]})}function Jc({error:{kind:e,namespace:o,job:r,text:s,fix:a,since:i,more:l}}){return t(x,{tone:"warn",children:[t("div",{class:"spaced",children:[t("strong",{children:_(e)}),t(S,{at:i}),o&&r&&t(ve,{id:C({namespace:o,job:r})})]}),t("div",{children:_t(s)}),t("div",{children:n(`Suggested fix: {fix}
建议的处理方法：{fix}`,{fix:a})}),l&&t("div",{children:n(`Further errors of this kind: {more}
另有 {more} 个同类错误`,{more:l})})]})}function $a({total:e,available:o}){return t(_e,{used:e-o,limit:e,text:`${Wt(e-o)} / ${Wt(e)}`})}var er=(e=[])=>e.length>0&&e.map(o=>t("div",{children:o},o)),Fa=({job:e,task:o,node:r,error:s})=>`${e}/${o} · ${s??r}`;function Mc({node:{name:e,fault:o,measured:r,quarantined:s}}){let a=T(s?Bt(e,"/details"):null,{on:["node","run"]}).data,i=r?.probe;return!o&&!s?null:t("div",{class:"card padded",children:t(se,{rows:[[n(`Failed starts
失败的启动`),er([...new Set(o?.failed.map(Fa))])],[n(`Successful starts on other nodes
其他节点上成功的启动`),er([...new Set(o?.worked?.map(Fa))])],[n(`Latest probe
最近一次探测`),o&&i?.fault===o.index&&(i.error??_("succeeded"))],[n(`Quarantined tasks
已隔离的任务`),er(a?.quarantined.map(({job:l,task:m,reason:c})=>`${l}/${m} · ${c}`))]]})})}function Bc({node:e}){let o=e.measured,r=e.status_set_at&&t(b,{children:[_(e.set_status)," · ",t(S,{at:e.status_set_at})," ",Se(e.status_set_by)]});return t(b,{children:[t("div",{class:"card padded",children:t(se,{rows:[[n(`Load
负载`),t(Zn,{node:e})],[n(`Processors
处理器`),o&&t(_e,{used:o.average,limit:o.cores,text:`${o.average.toFixed(2)} / ${o.cores}`})],[n(`Memory
内存`),o&&t($a,{total:o.memory_total,available:o.memory_available})],[n(`Disk
磁盘`),o&&t($a,{total:o.disk_total,available:o.disk_available})]]})}),t(se,{rows:[[n(`Role
角色`),Go(e)],[n(`Status
状态`),r],[n(`Deadline
截止期限`),e.evict_at&&t(S,{at:e.evict_at})],[n(`Last contact
最近联系`),t(St,{at:e.last_contact})],[n(`Lease
租约`),t(Kn,{node:e})],[n(`Clock
时钟偏差`),t(Xn,{node:e})],[n(`Log index
日志索引`),!e.worker&&e.applied_index&&t("span",{class:"ticking",children:O(e.applied_index)})],[n(`Address
地址`),e.http],[n(`Join token
加入令牌`),e.enrollment?.token],[n(`Namespaces
命名空间`),e.enrollment?.namespaces.join(", ")],[n(`Region
区域`),Qn(e)],[n(`Version
版本`),[e.version,e.os,e.arch].filter(Boolean).join(" · ")],[n(`Joined
加入时间`),t(S,{at:e.joined_at})],[n(`Last crash
最近一次崩溃`),e.crashes&&t(S,{at:e.crashes.at(-1)})],[n(`Certificate expiry
证书到期时间`),o?.findings?.expiries?.map(({subject:s,until:a})=>t("div",{children:[t(S,{at:a})," ",t("small",{children:s})]},s))],[n(`Labels
标签`),e.labels&&t(Tt,{of:e.labels})]]}),o?.disk_nearly_full&&t(x,{tone:"warn",children:o.output_cut?n(`The disk is full: output of jobs is not stored.
磁盘已满，作业输出不再保存。`):n(`The disk is nearly full.
磁盘即将写满。`)}),o?.backup_error&&t(x,{tone:"warn",children:n(`The node's last backup failed: {why}
最近一次备份失败：{why}`,{why:o.backup_error})}),o?.findings?.errors?.map((s,a)=>t(Jc,{error:s},a))]})}function zc({node:e}){let o=T(L("/v1/runs",{namespace:"*",node:e,per_page:50}),{on:["run"]});return t(R,{title:n(`Latest runs
最近的运行`),actions:t("a",{href:L("/ui/runs",{node:e}),children:n(`All
全部`)}),children:t(z,{of:o,children:({items:r})=>t(W,{label:n(`Latest runs
最近的运行`),columns:Gn(),rows:r,keyOf:({id:s})=>s,empty:n(`None yet.
暂无。`)})})})}function Wc({name:e}){let o=T(Bt(e,"/details"),Qo),r=Ko().data,s=o.data?.node,a=o.error?.status===404?{data:{}}:o,i=s?[s]:[],l=t(b,{children:[t(F,{primary:!0,action:Ut(i)}),t(F,{action:Ht(i,Xo(r))})]});return t(I,{title:s?.name??e,aside:s&&t(b,{children:[t(P,{state:s.status}),t(Hr,{silence:s.silence})]}),actions:l,children:t(z,{of:a,children:()=>s?t(b,{children:[t(Yn,{node:s}),t(Mc,{node:s}),t(Bc,{node:s}),t(Yr,{node:s.name}),t(zc,{node:s.name})]}):t(x,{tone:"bad",children:n(`There is no node {node}.
节点 {node} 不存在。`,{node:e})})})})}var qc=()=>[{title:n(`Pool
资源池`),cell:({name:e})=>t("strong",{title:e,children:e})},{title:n(`In use
已使用`),cell:({used:e,limit:o})=>t(_e,{used:e,limit:o})},{title:n(`Free
空闲`),width:110,show:"minor",cell:({used:e,limit:o})=>O(Math.max(o-e,0))},{title:n(`Jobs
作业`),width:110,cell:({jobs:e})=>O(e)}];function Vc(){let e=T("/v1/pools?per_page=1000",{on:["pool"]});return t(I,{title:n(`Pools
资源池`),fill:!0,children:[t("p",{class:"description",children:n(`A pool limits how many of the tasks that use it run at the same time, across all jobs and nodes.
资源池限制使用它的任务的并发量，不区分作业和节点。`)}),t(ye,{of:e}),t(W,{main:!0,label:n(`Pools
资源池`),columns:qc(),rows:e.data?.items??(e.error&&[]),keyOf:({name:o})=>o,empty:!e.error&&n(`There are no pools. Define one with a pool block in a job file.
还没有资源池。可在作业文件中用 pool 块创建。`)})]})}function Hc({outcome:e,signal:o,exit_code:r,error:s="",note:a,late_result:i,idle_timeout:l}){let m=l&&n(`stopped because it printed nothing for {duration} (idle_timeout)
因 {duration} 内没有任何输出而被停止（idle_timeout）`,{duration:l}),d=(e==="failed"||e==="not_yet"||e==="skipped")&&!s?o?n(`killed by {signal}
被信号 {signal} 终止`,{signal:o}):n(`exit code {code}
退出码 {code}`,{code:String(r)}):s,u=i&&!i.counted?n(`its node reported later: {outcome}
所在节点事后报告：{outcome}`,{outcome:_(i.outcome??"")}):"";return[m,d,u,a].filter(Boolean).join("; ")}var Uc=e=>!!(e.node||e.started_at);function Gc(e,o){let r=e.shards>1||o.name?`${e.name}/${o.name??o.shard}`:e.name,s=o.wait?"waiting":o.state,i=[...o.past??[],...Uc(o.attempt)?[o.attempt]:[]].map(c=>{let u=!c.node&&c.outcome==="succeeded"?o.reason:c.outcome?Hc(c):o.waiting;return{key:`${e.name} ${o.shard} ${c.number}`,name:r,task:e,shard:o,attempt:c,state:c.outcome??s,why:u?.length?u:c.placed??"",cause:c.outcome?void 0:o.waiting_cause}});if(i.at(-1)?.state===s||o.state!=="pending"&&o.state!=="skipped"&&i.length>0)return i;let m=o.waiting??o.reason??"";return[...i,{key:`${e.name} ${o.shard}`,name:r,task:e,shard:o,state:s,why:m,cause:o.waiting_cause}]}function Oa({tasks:e=[]}){return e.flatMap(o=>{let r=(o.left_out??[]).map(i=>{let l=`${o.name}/${i}`;return{key:l,name:l,task:o,state:"skipped",why:n(`no shard: the node was unreachable or faulty when the task started
没有分片：任务启动时该节点无法访问或有故障`)}}),s={key:o.name,name:o.name,task:o,state:o.state,why:o.reason??""};if(!o.items?.length)return[s];let a=o.state==="skipped"&&!o.skipped;return[...o.items.flatMap(i=>Gc(o,i)),...r,...a?[s]:[]]})}var Jt=({attempt:e})=>!!(e?.started_at&&e.node);function tr(e){let o=e.filter(Jt),r=o.find(({shard:s})=>s?.state==="failed")?.shard;return o.findLast(({shard:s})=>s===r)??o.find(({state:s})=>s==="running")??o.at(-1)}function ja(e,o,r="",s=""){let a=e.filter(i=>i.task.name===o&&(r===""||i.shard?.shard===Number(r)));return s!==""?a.find(i=>i.attempt?.number===Number(s)):(r===""?tr(a):a.findLast(Jt))??a.at(-1)}var Qc=/[^\r]{1,1000}/gu;function Da(e){return e.streams.map(o=>({...o,lines:e.lines.filter(({stream:r})=>r===o.stream)}))}function Kc(e){let o=[],r,s=({stream:a,offset:i,time:l,text:m})=>{let c=Math.max(Date.parse(l??"")||0,o.at(-1)?.time??0),d=m.replace(/\r?\n$/,"");(d.length<=1e3&&!d.includes("\r")?[d]:d.match(Qc)??[""]).forEach((p,h)=>o.push({stream:a,offset:i,piece:h,time:c,text:p}))};for(let a of e.flatMap(i=>i.lines))r=r?{...r,text:r.text+a.text}:a,a.text.endsWith(`
`)&&(s(r),r=void 0);return r&&s(r),o}function Xc(e,{offset:o,first:r,next:s,size:a},i){let l=!i.at(-1)?.lines.at(-1)?.text.endsWith(`
`),m=o>r&&e[1]?.piece===0?1:0,c=s<a&&l&&e.at(-1)?.piece===0?e.length-1:e.length;return m<c?e.slice(m,c):e}var Zo=class{streams=new Map;sizes=new Map;rows=[];endsFirst={};reset(o){this.streams.clear(),this.sizes.clear(),this.append(o)}append(o){let r=this.streams.size===0;for(let s of Da(o)){let a=this.streams.get(s.stream)??[],i=a.at(-1)?.next===s.offset;this.sizes.set(s.stream,s.size),!(i&&s.lines.length===0)&&(this.streams.set(s.stream,Ia(i?[...a,s]:[s],"oldest")),r=!0)}r&&this.merge()}prepend(o,r){let s=this.streams.get(o)??[],a=r.flatMap(Da),[i]=s;i&&a.at(-1)?.next===i.offset?this.streams.set(o,Ia([...a,...s],"newest")):i&&(i.first=i.offset),this.merge()}merge(){let o=this.ranges.map(d=>{let u=this.streams.get(d.stream)??[];return{...d,rows:Xc(Kc(u),d,u)}}),r=o.filter(({offset:d,first:u})=>d>u).map(({stream:d,rows:u})=>({stream:d,time:u[0]?.time??0})),s=o.filter(({next:d,size:u})=>d<u).map(({stream:d,rows:u})=>({stream:d,time:u.at(-1)?.time??1/0})),[a]=r.sort((d,u)=>u.time-d.time),[i]=s.sort((d,u)=>d.time-u.time);this.endsFirst={above:a?.stream,below:i?.stream};let[l,m]=[a?.time??0,i?.time??1/0],c=({time:d})=>l>m||d>=l&&d<=m;this.rows=o.flatMap(({rows:d})=>d.filter(c)).sort((d,u)=>d.time-u.time)}get ranges(){return[...this.streams].map(([o,r])=>({stream:o,offset:r[0]?.offset??0,next:r.at(-1)?.next??0,first:r.reduce((s,a)=>Math.max(s,a.first),0),size:this.sizes.get(o)??0}))}get extent(){let o=r=>this.ranges.reduce((s,a)=>s+Math.max(r(a),0),0);return{before:o(r=>r.offset-r.first),behind:o(r=>r.size-r.next),size:o(r=>r.size)}}};function Ia(e,o){let r=()=>(e.at(-1)?.next??0)-(e[0]?.offset??0),s=()=>e.reduce((a,i)=>a+i.lines.length,0);for(;e.length>1&&(r()>1048576||s()>2e4);)e.splice(o==="oldest"?0:-1,1);return e}var Zc=32768,or=65536,Yc=8192,em=4*or,Gt=({run:e,...o},r={})=>xe(e,"/logs",{...o,...r}),Yo=class{constructor(o){this.ref=o}ref;buffer=new Zo;missing="";tailOnly=!1;async read(o){let r=await oo(Gt(this.ref,{format:"lines",limit:or,...o}));return this.missing=r.headers.get("X-Rota-Log-Missing")??"",this.tailOnly=r.headers.get("X-Rota-Log-Source")==="tail",await r.json()}async toEnd(){this.buffer.reset(await this.read({tail:Zc}))}async toStart(){this.buffer.reset(await this.read({offset:0}))}async toLine({stream:o,offset:r,time:s}){let a=o==="both"?{offset:0}:{[`${o}_offset`]:Math.max(r-Yc,0),since:s??void 0};this.buffer.reset(await this.read(a))}async newer(o){if(this.tailOnly||o&&this.buffer.extent.behind>em)return this.toEnd();let r=Object.fromEntries(this.buffer.ranges.map(({stream:i,next:l})=>[`${i}_offset`,l])),s=this.buffer.ranges.every(({next:i,size:l})=>i<l),a=await this.read({...r,stream:s&&!o?this.buffer.endsFirst.below:void 0});if(a.streams[0]?.stream==="both")return this.toEnd();this.buffer.append(a)}async older(){let o=this.buffer.ranges.find(({stream:l})=>l===this.buffer.endsFirst.above);if(!o)return;let{stream:r,offset:s,first:a}=o,i=[];for(let l=Math.max(a,s-or);l<s;){let m=await this.read({stream:r,offset:l,limit:s-l});if(this.tailOnly)return this.toEnd();if(i.push(m),l=Math.max(m.streams[0]?.next??s,l+1),m.lines.length===0)break}this.buffer.prepend(r,i)}};var en=500,Ja=e=>e.replace(/[\\^$.*+?()[\]{}|]/g,"\\$&");async function Ma(e,o,r){let s=[],a={},i={};for(let l=!0;l;){let c=await(await oo(Gt(e,{grep:Ja(o),ignore_case:"true",...a}),{signal:r})).json();if(s.push(...c.lines),s.length>en)return{lines:s.slice(0,en),limited:!0};l=!1;for(let{stream:d,next:u,size:p}of c.streams.filter(({stream:h})=>h!=="both"))a[`${d}_offset`]=u,l||=u<Math.min(i[d]??=p,p)}return{lines:s,limited:!1}}function Ba(e,o){let r=e.replace(/\x1b\[[0-9;]*m/g,"").replace(/\r?\n$/,""),s=new RegExp(Ja(o),"iu").exec(r);if(!s)return[r.slice(0,1e3),"",""];let a=s.index+s[0].length;return[s.index>60?`…${r.slice(s.index-40,s.index)}`:r.slice(0,s.index),s[0],r.slice(a,a+1e3)]}var tm=250;function za({attempt:{run:e,task:o,shard:r,attempt:s},text:a,running:i,zone:l,onChoose:m}){let[c,d]=w();if(ne(()=>{let h=new AbortController,f=setTimeout(()=>{Ma({run:e,task:o,shard:r,attempt:s},a,h.signal).then(y=>h.signal.aborted||d({text:a,found:y}),y=>h.signal.aborted||d({text:a,error:U(y).message}))},tm);return()=>{clearTimeout(f),h.abort()}},[e,o,r,s,a,i]),c?.text!==a)return t(we,{});if(!c.found)return t(x,{tone:"bad",children:c.error});let{lines:u,limited:p}=c.found;return t("div",{class:"matches",children:[t("small",{role:"status",children:p?n(`The first {count} matching lines
前 {count} 个匹配的行`,{count:en}):n(`Matching lines: {count}
匹配的行数：{count}`,{count:u.length})}),u.map(h=>{let[f,y,g]=Ba(h.text,a);return t("button",{class:h.stream,onClick:()=>m(h),children:[t("span",{class:"stamp",children:h.time&&Re(Date.parse(h.time),l).slice(11,19)}),t("bdi",{children:[t(mt,{text:f}),t("mark",{children:t(mt,{text:y})}),t(mt,{text:g})]})]},`${h.stream} ${h.offset}`)})]})}V(["off","已关闭"]);var yt=18,nr=100,om=400;function nm({buffer:e},{loaded:o,complete:r},s){let{behind:a}=e.extent;return s.leap??!o?s.leap??"end":s.nearTop&&e.endsFirst.above?"older":(s.following||s.nearBottom)&&(a>0||!r)?"newer":void 0}function rm(e,o,r){let[s,a]=w({reads:0,loaded:!1,complete:!1}),i=te(!1),l=nm(e,s,o),{running:m,following:c}=o;return ne(()=>{if(!l||i.current)return;let d=async()=>{i.current=!0;let h={loaded:!0,error:void 0,...l!=="older"&&{complete:!m}};try{typeof l=="object"?await e.toLine(l):l==="newer"?await e.newer(c):await e[{start:"toStart",end:"toEnd",older:"older"}[l]](),l!=="older"&&l!=="newer"&&r()}catch(f){h={error:U(f).message}}i.current=!1,a(f=>({...f,...h,reads:f.reads+1}))},u=l==="newer"&&m&&(c||e.buffer.extent.behind===0),p=setTimeout(()=>{d()},s.error?Ct:u?om:0);return()=>clearTimeout(p)},[e,l,m,c,s,r]),s}var sm=(e,o)=>e.stream===o.stream&&e.offset===o.offset&&e.piece===o.piece,Wa=(e,o)=>e.stream===o?.stream&&e.offset===o.offset;function qa({attempt:e,job:o,running:r,title:s,actions:a}){let[i]=w(()=>new Yo(e)),[l,m]=w(!0),[c,d]=w(),[u,p]=w(""),[h,f]=w(),y=te(null),g=te({rows:[],scrolled:0}),[v]=w(()=>()=>{g.current.rows=[],d(void 0)}),{rows:N,extent:M}=i.buffer,{top:X,bottom:pe,first:ie,last:Pe}=bo(y,N.length,yt),ze=l?N.length<nr:X<nr,le=rm(i,{running:r,following:l,nearTop:ze,nearBottom:pe>N.length-nr,leap:c},v);!l&&N!==g.current.rows&&(g.current.scrolled=y.current?.scrollTop??0),be(()=>{let[A,Z]=[y.current,g.current];if(!A||Z.rows===N&&!l)return;let me=Math.max(Math.floor(Z.scrolled/yt),Math.min(2,Z.rows.length-1)),We=Z.rows[me],Xt=We?N.findIndex(nn=>sm(nn,We)):-1,ri=Math.max(N.findIndex(nn=>Wa(nn,h))-3,0)*yt;A.scrollTop=l?A.scrollHeight:Xt<0?ri:Z.scrolled+(Xt-me)*yt,g.current={rows:N,scrolled:A.scrollTop},A.dispatchEvent(new Event("scroll"))},[N,l,h]);let wt=({currentTarget:A})=>{let Z=A.scrollHeight-A.scrollTop-A.clientHeight<yt/2;!Z&&A.scrollTop<g.current.scrolled&&m(!1),Z&&A.scrollTop>g.current.scrolled&&M.behind===0&&m(!0),g.current.scrolled=A.scrollTop},Mt=A=>{m(A==="end"),f(typeof A=="object"?A:void 0),d(A)},Qt=q(o),Kt=`${e.task}/${e.shard} #${e.attempt}`,on=M.before===0&&i.buffer.ranges.some(A=>A.first>0);return t("section",{class:"card log","aria-label":n(`Log of {attempt}
{attempt} 的日志`,{attempt:Kt}),children:[t("div",{class:"card-head",children:[t("h2",{children:s}),t("div",{class:"actions",children:[t("small",{children:Wt(M.size)}),t("input",{type:"search","aria-label":n(`Search the output
搜索输出`),placeholder:n(`Search the output
搜索输出`),maxLength:200,spellcheck:!1,autocomplete:"off",value:u,onInput:A=>p(A.currentTarget.value)}),t("button",{onClick:()=>Mt("start"),children:n(`Start
开头`)}),t("button",{"aria-pressed":l,onClick:()=>Mt("end"),children:r?n(`Follow
跟随`):n(`End
末尾`)}),t("a",{class:"button icon-button",href:Zt(Gt(e)),download:`${e.run}-${e.task}-${e.shard}-${e.attempt}.log`,"aria-label":n(`Download
下载`),title:n(`Download
下载`),children:t(de,{name:"download"})}),a]})]}),le.error&&t(x,{tone:"bad",children:le.error}),i.missing&&t(x,{tone:"warn",children:n(`Some of the output is missing: {why}
部分输出缺失：{why}`,{why:i.missing})}),on&&X===0&&t(x,{tone:"info",children:n(`The beginning was dropped: the task printed more than its output_limit.
输出超过 output_limit，开头部分已丢弃。`)}),u&&t(za,{attempt:e,text:u,running:r,zone:Qt,onChoose:Mt}),t("div",{class:"lines",ref:y,tabIndex:0,role:"group","aria-label":Kt,onScroll:wt,children:[t("div",{style:{height:`${N.length*yt}px`,paddingTop:`${ie*yt}px`},children:N.slice(ie,Pe).map(({stream:A,offset:Z,piece:me,time:We,text:Xt})=>t("div",{class:A,"aria-current":Wa({stream:A,offset:Z},h)||void 0,children:[t("span",{class:"stamp",children:We>0&&me===0&&Re(We,Qt).slice(11,19)}),t("bdi",{children:t(mt,{text:Xt})})]},`${A} ${Z} ${me}`))}),!le.loaded&&!le.error&&t(we,{}),le.loaded&&N.length===0&&t(B,{children:r?n(`There is no output yet. The program may be buffering it.
尚无输出。程序可能会缓冲输出，直到积累更多内容或结束。`):n(`There is no output.
没有输出。`)})]})]})}var rr=4;function Va(e){let o=to("task").slice(0,rr).flatMap((r,s)=>ja(e,r,to("shard")[s],to("attempt")[s])??[]);return o.length>0?[...new Set(o)]:[tr(e)??[]].flat()}function tn(e){let o=e.length>1?e.filter(r=>r.attempt):e;return D({task:o.map(({task:r})=>r.name),shard:o.flatMap(({shard:r})=>r?String(r.shard):[]),attempt:o.flatMap(({attempt:r})=>r?String(r.number):[])})}function am({run:e,one:o,others:r}){let{task:s,shard:a,attempt:i,name:l,state:m}=o,c=t(b,{children:[t("span",{class:"clip",children:[l," ",i&&`#${i.number}`]}),t(P,{state:m})]}),d=r.length>0&&t("a",{class:"button icon-button",href:tn(r),"aria-label":n(`Close
关闭`),title:n(`Close
关闭`),children:t(de,{name:"cross"})});if(!a||!i||!Jt(o))return t(R,{title:c,actions:d,children:t(B,{children:[t("p",{children:s.wait_driver?n(`This task starts no process, so it has no log.
此任务不启动进程，因此没有日志。`):n(`The task has not started, so there is no log.
尚未启动，因此没有日志。`)}),s.child_run_id&&t("p",{children:[n(`Called run
被调用的运行`)," ",t(Y,{id:s.child_run_id})]}),o.why&&t(E,{cause:o.cause,text:o.why,job:C(e)})]})});let u={run:e.id,task:s.name,shard:a.shard,attempt:i.number};return t(qa,{attempt:u,job:C(e),running:!i.outcome,title:c,actions:d})}function im({one:{name:e,attempt:o}}){return o?.call?.executor?t(se,{rows:[[n(`Task
任务`),`${e} #${o.number}`],[n(`Executor
执行器`),o.call.executor],[n(`Log ID
日志 ID`),t("code",{children:o.call.log_id})]]}):null}function Ha({run:e,shown:o}){return t(b,{children:[o.map(r=>t(im,{one:r},r.key)),t("div",{class:"logs",children:o.map(r=>t(am,{run:e,one:r,others:o.filter(s=>s!==r)},r.key))})]})}function Ua({progress:{percent:e,message:o}}){let r=Math.floor(e);return t("span",{title:o,children:[t("span",{class:"meter",role:"progressbar","aria-label":n(`Reported progress
任务报告的进度`),"aria-valuenow":r,children:t("span",{class:"track",style:{width:"40px",marginBottom:"1px"},children:t("span",{class:"busy",style:{width:`${e}%`}})})})," ",r,"% ",o]})}function lm({one:{attempt:e,state:o},span:r}){if(!e?.started_at)return null;let s=l=>Math.min(Math.max(Gr(l,r),0),1)*100,[a,i]=[s(j(e.started_at)),s(j(e.ended_at)||r.to)];return t("div",{class:"gantt",children:t("span",{class:Ge(o).tone,style:{left:`${a}%`,width:`${i-a}%`}})})}function cm({task:e,why:o}){let r=e.state==="waiting"?e.depends_on:void 0;return o||(r?.length?n(`after {job}
在 {job} 之后`,{job:r.slice(0,5).join(", ")+(r.length>5?", …":"")}):"")}var Ga=()=>document.querySelector(".logs")?.scrollIntoView({block:"nearest"}),sr=100;function mm(e,o,r){let s=m=>[...new Set(m.flatMap(({attempt:c})=>c?.node||[]))],a=tt(()=>s(e),[e]),i=a.length>sr?s(e.slice(o,r+1)).slice(0,sr):a,l=T(i.length>0?L("/v1/nodes",{id:[...i].sort().join()}):null,{on:["node"]});return new Map(l.data?.items.map(({id:m,name:c})=>[m,c]))}function Qa({run:e,tries:o,shown:r}){let[[s,a],i]=w([0,sr]),l=Yt((f,y)=>i([f,y]),[]),m=mm(o,s,a),c=tt(()=>o.reduce((f,y)=>Math.min(f,j(y.attempt?.started_at)||1/0),1/0),[o]),d={from:c,to:Math.max(j(e.ended_at)||no.value,c+1)},u=c<1/0&&t("span",{class:"gantt-axis",children:[t("span",{children:"0"}),t("span",{children:he(d.to-c)})]}),p=tt(()=>o.some(({attempt:f})=>f?.call),[o]),h=[{title:n(`Task
任务`),share:22,cell:f=>t("a",{href:tn([f]),onClick:Ga,title:f.name,"aria-current":r.includes(f)||void 0,children:[f.name," ",f.attempt&&t("span",{class:"muted",children:["#",f.attempt.number]})]})},{title:n(`State
状态`),width:164,cell:({state:f})=>t(P,{state:f})},{title:p?n(`Executor or node
执行器或节点`):n(`Node
节点`),width:p?190:100,show:"minor",cell:({attempt:f})=>f?.call?.executor?t("a",{href:L("/ui/executors",{ns:e.namespace,app:f.call.app}),title:f.call.executor,children:f.call.executor.replace(/^http:\/\/|\/$/g,"")}):t(it,{names:[m.get(f?.node??"")]})},{title:n(`Timeline
时间线`),show:"minor",head:u||void 0,cell:f=>t(lm,{one:f,span:d})},{title:n(`Duration
耗时`),width:84,show:"minor",cell:({attempt:f})=>f?.outcome&&!f.ended_at?t(ge,{}):t(Fe,{from:f?.started_at,to:f?.ended_at})},{title:n(`Details
详情`),cell:f=>{let y=f.attempt===f.shard?.attempt&&!f.shard?.waiting&&f.shard?.progress;if(y)return t(Ua,{progress:y});let g=f.attempt===f.shard?.attempt&&f.task.child_run_id,v=cm(f);return t(b,{children:[g&&t(Y,{id:g})," ",(v||!g)&&t(E,{cause:f.cause,text:v,job:C(e)})]})}},{title:n(`Show this log beside the others
并排显示此日志`),head:t(yo,{children:n(`Show this log beside the others
并排显示此日志`)}),width:48,cell:f=>Jt(f)&&!r.includes(f)&&t("a",{class:"button icon-button plain pin",onClick:Ga,href:tn([...r.slice(0,rr-1),f]),"aria-label":n(`Show this log beside the others
并排显示此日志`),title:n(`Show this log beside the others
并排显示此日志`),children:t(de,{name:"split"})})}];return t(W,{label:n(`Attempts
尝试`),tall:!0,columns:h,rows:o,onRange:l,keyOf:({key:f})=>f,isCurrent:f=>r.includes(f),empty:""})}var Ka=20;function dm({plan:e}){let o=(...r)=>{let s=e.tasks.filter(({action:a})=>r.includes(a)).map(({name:a})=>a);return s.slice(0,Ka).join(", ")+(s.length>Ka?", …":"")};return t(se,{rows:[[n(`Kept
保留`),o("keep")],[n(`Will run
将运行`),o("continue","repeat","add")],[n(`Skipped or removed
跳过或移除`),o("skip","remove")],[n(`New workspace
新工作区`),e.new_workspace]]})}var Xa=e=>t("p",{children:n(`The run continues with version {to} instead of {from}.
此运行将使用版本 {to} 继续，而不是版本 {from}。`,{to:e.current_version??0,from:e.version})});function ar(e,o){let r=wo(o&&!e.current_version?[]:[e]),s=e.tasks?.filter(({state:m})=>m==="succeeded")??[],a=m=>({update:o,from_tasks:[G(m,"from")].filter(Boolean)}),i=async m=>t(dm,{plan:await $("POST",xe(e.id,"/retry/plan"),a(m))}),l=m=>$("POST",xe(e.id,"/retry"),a(m));return{...r,verb:o?n(`Retry with the current version
用当前版本重试`):r.verb,body:t(b,{children:[o?Xa(e):r.body,s.length>0&&t(oe,{name:"from",label:n(`Also repeat a successful task and all tasks after it
同时重新运行一个已成功的任务及其下游任务`),options:[["",n(`(none)
（无）`)],...s.map(({name:m})=>[m,m])]}),t(Ot,{dryRun:i})]}),targets:r.targets.map(m=>({...m,perform:l}))}}var Za=e=>({verb:n(`Continue with the current version
用当前版本继续`),icon:"retry",body:Xa(e),targets:Lt(e)&&e.current_version?[pn(e,"/update")]:[]});function Ya(e){let o=e.tasks?.filter(a=>a.failed>0)??[],r=async a=>{let i=G(a,"task"),l=o.find(({name:c})=>c===i)?.items,m=Ue(a,"shards").map(c=>{let d=/^\d+$/.test(c)?Number(c):l?.find(({name:u})=>u===c)?.shard;if(d===void 0)throw new ce(n(`Task {task} has no shard named {shard}.
任务 {task} 没有名为 {shard} 的分片。`,{task:i,shard:c}));return d});await $("POST",xe(e.id,`/tasks/${encodeURIComponent(i)}/retry`),{shards:m})},s=o.some(a=>a.shards>1);return{verb:n(`Retry one task
重试单个任务`),icon:"retry",body:t(b,{children:[t("p",{children:n(`The failed shards of the task run again, followed by the tasks that depend on it.
该任务失败的分片将重新运行，随后运行其下游任务。`)}),t(oe,{name:"task",label:n(`Task
任务`),options:o.map(({name:a})=>[a,a])}),s&&t(J,{name:"shards",label:n(`Shards
分片`),hint:n(`Numbers or names, separated by commas. Leave empty for all failed shards.
编号或名称，用逗号分隔。留空表示所有失败的分片。`)})]}),targets:o.length>0&&(e.tasks_total>1||s)?[{...pn(e,""),perform:r}]:[]}}var ir=5;function ei(e,o,r){let s=xe(e.id,`/tasks/${encodeURIComponent(o.task)}/${r?"approve":"reject"}`);return{verb:r?n(`Approve
批准`):n(`Reject
拒绝`),icon:r?"check":"cross",dangerous:!r,body:t(b,{children:[o.wait?.message&&t("p",{children:o.wait.message}),t(J,{label:n(`Comment
备注`),name:"comment",maxLength:300})]}),targets:[{name:o.task,requires:{to:"operate",namespace:e.namespace},perform:a=>$("POST",s,{comment:G(a,"comment"),attempt:o.attempt.number})}]}}var lr=e=>e.items?.find(o=>o.wait);function ti({run:e}){let o=s=>s.wait?.kind==="approval",r=(e.tasks??[]).flatMap(s=>lr(s)??[]).sort((s,a)=>Number(o(a))-Number(o(s)));return r.length===0?null:t(x,{tone:"info",children:[r.slice(0,ir).map(s=>t("p",{class:"spaced wait",children:[t("strong",{children:s.task}),t(E,{cause:s.waiting_cause&&{...s.waiting_cause,task:void 0},text:s.waiting,job:C(e)}),ue.value==="zh"&&s.wait?.message&&t("q",{children:s.wait.message}),s.wait?.run_id&&t(Y,{id:s.wait.run_id}),o(s)&&t(b,{children:[t(F,{primary:!0,action:ei(e,s,!0)}),t(F,{action:ei(e,s,!1)})]})]},s.task)),r.length>ir&&n(`and {n} more
另有 {n} 项`,{n:r.length-ir})]})}function pm({run:e}){let o=C(e),r=e.for??e.scheduled_at??(e.trigger==="delayed"&&e.not_before);return t(se,{rows:[[n(`Run
运行`),t("span",{class:"mono",children:e.id})],[n(`Version
版本`),t("a",{href:Le(o,"source",{version:e.version}),children:e.version})],[n(`Trigger
触发方式`),_(e.trigger)],[e.caller?n(`Called by
调用方`):n(`Upstream run
上游运行`),e.upstream_run_id&&t(Y,{id:e.upstream_run_id})],[n(`Due
计划时间`),r&&t(S,{at:r,job:o})],[n(`Time (run.time)
时间（run.time）`),e.run_time&&t(S,{at:e.run_time,job:o})],[n(`Started
开始时间`),t(S,{at:e.started_at,job:o})],[n(`Duration
耗时`),t(Fe,{from:e.started_at,to:e.ended_at})],[n(`Tasks finished
已结束任务`),e.tasks_total>1&&`${O(e.tasks_done)} / ${O(e.tasks_total)}`],[n(`Workspace
工作区`),e.workspace_node&&t(it,{names:[e.workspace_node]})],[n(`Parameters
参数`),e.params&&t(Tt,{of:e.params})]]})}function um({run:e}){let o=xe(e.id,"/why",{lang:ue.value}),r=T(o,{on:["run"],run:e.id,every:Lt(e)?2e3:void 0}).data;if(!r?.cause||Lt(e)&&e.tasks?.some(i=>i.name===r.cause?.task&&lr(i)))return null;let s=e.state==="succeeded"&&r.cause.kind!=="slow",a=ue.value==="zh"&&!r.untranslated?.some(({cause:i})=>i.text===r.cause?.text);return t(x,{tone:Ge(e.state).tone==="good"||e.delayed_until?"info":"warn",children:t("details",{children:[t("summary",{children:t(E,{cause:a?void 0:r.cause,text:r.cause.text,job:C(e),frame:s?zr:void 0})}),t(jt,{why:r,job:C(e)})]})})}function fm({run:e}){let o=tt(()=>Oa(e),[e]),r=Va(o),s=k("view")==="graph"?"graph":"attempts",a=[["attempts",n(`Attempts
尝试`)],["graph",n(`Graph
依赖图`)]],i=e.tasks_total>1&&t(Oe,{label:n(`Tasks
任务`),value:s,options:a,onChange:l=>re(D({view:l}))});return t(b,{children:[t(pm,{run:e}),e.late_result&&t(x,{tone:e.late_result.counted?"info":"warn",children:n(`Late result: {text}
迟到的结果：{text}`,{text:e.late_result.text})}),t(um,{run:e}),t(ti,{run:e}),t(R,{title:n(`Tasks
任务`),actions:i,class:"attempts",children:s==="graph"?t(Vo,{tasks:e.tasks?.map(qn)??[],shape:`${e.id} ${e.version}`,linkOf:({name:l})=>D({task:l,shard:null,attempt:null})}):t(Qa,{run:e,tries:o,shown:r})}),t(Ha,{run:e,shown:r})]})}function hm({id:e}){let o=T(xe(e,"",{no_output:!0}),s=>({on:["run"],run:s?.id,every:s&&Lt(s)&&!s.delayed_until?700:void 0})),r=o.data;return t(I,{title:r?n(`Run of {job}
{job} 的运行`,{job:Q(C(r))}):n(`Run {id}
运行 {id}`,{id:e}),heading:r&&t(b,{children:[t(ve,{id:C(r)})," ",t("span",{class:"muted",children:"/"})," ",n(`Run
运行`)]}),fill:!0,zone:q(r&&C(r)),aside:r&&t(Un,{run:r}),actions:r&&t(b,{children:[t(F,{primary:!0,action:ar(r,!1),shortcut:"r"}),t(F,{action:ar(r,!0)}),t(F,{action:Ya(r)}),t(F,{action:Za(r)}),t(F,{action:vo([r])})]}),children:[t(z,{of:o,children:s=>t(fm,{run:s})}),o.error?.status===404&&t("p",{children:[n(`Only the latest runs of a job are kept, and a skipped time has no run. The ledger still shows the outcome.
作业只保留最近的运行，被跳过的计划没有运行。结果仍可在台账中查看。`)," ",t("a",{href:"/ui/ledger",children:n(`Ledger
台账`)})]})]})}function gm(){qe("localStorage","signedOutAt",Date.now()),ur("sessionStorage"),qe("sessionStorage","owner","")}async function oi(){rn.leaving=!0;let e=await fetch(Zt("/logout"),{method:"POST",signal:AbortSignal.timeout(br)}).catch(()=>null);if(!e?.headers.has("X-Rota-Node")||e.status===403)throw rn.leaving=!1,new ce(e?`HTTP ${e.status}`:n(`The node is not responding.
节点无响应。`));gm(),yr(e.ok||e.status===401?"signed-out":"unconfirmed")}function bm({me:e,onClose:o}){let[r,s]=w(""),a=[[n(`Name
名称`),e.name??_(e.kind)],[n(`Role
角色`),_(e.role)],[e.isolated?n(`Limited to namespaces
仅限命名空间`):n(`Can change namespaces
可变更的命名空间`),e.namespaces?.join(", ")],[n(`Jobs run as
作业运行用户`),e.as?.join(", ")],[n(`Valid until
有效期至`),e.expires_at&&Ke(Date.parse(e.expires_at),q())]];return t(ot,{title:n(`Account
账户`),onClose:o,children:[t("dl",{class:"account-details",children:a.map(([i,l])=>l&&t("div",{children:[t("dt",{children:i}),t("dd",{children:l})]},i))}),!e.session&&t("p",{class:"muted",children:n(`The browser sends a password with each request. Close it to sign out.
浏览器随每个请求发送密码。关闭浏览器即可退出登录。`)}),r&&t(x,{tone:"bad",children:`${n(`You are still signed in.
你仍处于登录状态。`)} ${r}`}),t("div",{class:"actions",children:[t("button",{onClick:o,children:n(`Close
关闭`)}),e.session&&t("button",{class:"primary",onClick:()=>{oi().catch(i=>s(U(i).message))},children:n(`Sign out
退出登录`)})]})]})}function ni({rows:e}){return t("dl",{class:"keys",children:e.map(([o,r])=>t("div",{children:[t("dt",{children:o.split(" ").map(s=>t("kbd",{children:s},s))}),t("dd",{children:r})]},o))})}function ym(){return t(ot,{title:n(`Keyboard shortcuts
键盘快捷键`),wide:!0,onClose:()=>ts.value=null,children:[t("div",{class:"columns",children:[t(ni,{rows:es.map(({key:e,title:o})=>[`g ${e}`,n(o)])}),t(ni,{rows:[["Ctrl K",n(`Go to a job, run, node or page
跳转到作业、运行、节点或页面`)],["/",n(`Filter
筛选`)],["j k",n(`Next and previous row
下一行、上一行`)],["Enter",n(`Open the row
打开该行`)],["x",n(`Select the row
选中该行`)],["r",n(`Run or retry
运行或重试`)],["+ -",n(`Zoom the timeline
缩放时间线`)],["← →",n(`Move the timeline
平移时间线`)],["Esc",n(`Close, or leave a field
关闭，或离开输入框`)],["?",n(`Show this list
本列表`)]]})]}),t("p",{children:[t("a",{href:"/ui/tables",target:"_self",children:n(`Version without JavaScript
无脚本页面`)})," · ",t("a",{href:"/ui/licenses.txt",target:"_self",children:n(`Licences
许可证`)})]})]})}export{bm as AccountDialog,Gi as Apply,Ki as Audit,nl as Autoscale,il as Cron,ul as Events,wl as Executors,Il as Form,ym as Help,yc as Job,Rc as Ledger,Wc as Node,Ic as Nodes,Vc as Pools,Li as Receivers,hm as Run,Nc as Runs,mi as Secrets,$i as Silences,ki as Tokens};
